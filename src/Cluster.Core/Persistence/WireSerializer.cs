using System.Collections.Frozen;
using Akka.Actor;
using Akka.Serialization;

namespace ActorCluster.Persistence;

/// <summary>Writes all that is <see cref="IWire"/> in Protocol Buffers, under short names that never change.</summary>
internal sealed class WireSerializer : SerializerWithStringManifest
{
    /// <summary>Stands in every row of the journal, so it never changes either.</summary>
    public const int Number = 1100;

    private readonly FrozenDictionary<Type, WireType> _byType;
    private readonly FrozenDictionary<string, WireType> _byManifest;

    /// <summary>For all types that a system sends or keeps.</summary>
    public WireSerializer(ExtendedActorSystem system, IEnumerable<WireType> types)
        : base(system)
    {
        _byType = types.ToFrozenDictionary(t => t.Type);
        _byManifest = _byType
            .Values.SelectMany(t => t.Manifests.Select(m => (Manifest: m, Type: t)))
            .ToFrozenDictionary(t => t.Manifest, t => t.Type, StringComparer.Ordinal);
    }

    /// <inheritdoc />
    public override int Identifier => Number;

    /// <summary>Binds it in a system that is made without Akka.Hosting.</summary>
    public static SerializationSetup Setup(params IReadOnlyList<WireType> types) =>
        SerializationSetup.Create(system =>
            [SerializerDetails.Create("actorcluster", new WireSerializer(system, types), [typeof(IWire)])]
        );

    /// <inheritdoc />
    public override string Manifest(object o) => Find(o).ManifestOf(o);

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) => Find(obj).Write(obj);

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, string manifest) =>
        _byManifest.TryGetValue(manifest, out var type) ? type.Read(manifest, bytes) : new UnknownWire(manifest);

    private WireType Find(object value) =>
        _byType.TryGetValue(value.GetType(), out var type)
            ? type
            : throw new ArgumentException(
                $"{value.GetType().Name} is marked as {nameof(IWire)}, but no {nameof(WireType)} says how to write it.",
                nameof(value)
            );
}
