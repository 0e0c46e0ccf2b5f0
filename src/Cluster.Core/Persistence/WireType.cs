using Google.Protobuf;

namespace ActorCluster.Persistence;

/// <summary>How one type is written and read.</summary>
/// <param name="Type">The type.</param>
/// <param name="Manifests">Its names in journals and on links. They never change: a new shape gets a new one, and the old ones stay readable.</param>
/// <param name="ManifestOf">Under which of them a value is written.</param>
/// <param name="Write">To bytes.</param>
/// <param name="Read">From a manifest and its bytes.</param>
internal sealed record WireType(
    Type Type,
    IReadOnlyList<string> Manifests,
    Func<object, string> ManifestOf,
    Func<object, byte[]> Write,
    Func<string, byte[], object> Read
)
{
    /// <summary>A type with one name and a protobuf message of its own.</summary>
    public static WireType Of<T, TMessage>(
        string manifest,
        MessageParser<TMessage> parser,
        Func<T, TMessage> write,
        Func<TMessage, T> read
    )
        where T : IWire
        where TMessage : IMessage<TMessage> =>
        new(
            typeof(T),
            [manifest],
            _ => manifest,
            value => write((T)value).ToByteArray(),
            (_, bytes) => read(parser.ParseFrom(bytes))
        );
}
