using Google.Protobuf;

namespace ActorCluster.Persistence;

/// <summary>Describes how <see cref="WireSerializer"/> serializes one type.</summary>
/// <param name="Type">The type.</param>
/// <param name="Manifests">
/// The type's names in the journal and between nodes. They never change: a new format gets a new manifest, and the old
/// ones stay readable.
/// </param>
/// <param name="ManifestOf">Returns the manifest under which a value is written.</param>
/// <param name="Write">Serializes a value.</param>
/// <param name="Read">Deserializes a value from its manifest and bytes.</param>
internal sealed record WireType(
    Type Type,
    IReadOnlyList<string> Manifests,
    Func<object, string> ManifestOf,
    Func<object, byte[]> Write,
    Func<string, byte[], object> Read
)
{
    /// <summary>Describes a type that has one manifest and its own Protocol Buffers message.</summary>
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
