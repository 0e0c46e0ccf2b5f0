using System.Collections.Frozen;
using Akka.Actor;
using Akka.Serialization;

namespace ActorCluster.Persistence;

/// <summary>
/// The Akka serializer for all <see cref="IWire"/> values. Each <see cref="WireType"/> defines a format, mostly
/// Protocol Buffers, under short manifests that never change.
/// </summary>
internal sealed class WireSerializer : SerializerWithStringManifest
{
    /// <summary>The serializer's id. It is stored in the rows of the journal, so it must never change.</summary>
    public const int Number = 1100;

    private readonly FrozenDictionary<Type, WireType> _byType;
    private readonly FrozenDictionary<string, WireType> _byManifest;

    /// <summary>Creates the serializer for all types that a system sends or stores.</summary>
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

    /// <summary>Returns the setup that binds the serializer in a system without Akka.Hosting.</summary>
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
                $"{value.GetType().Name} is marked as {nameof(IWire)}, but has no {nameof(WireType)}.",
                nameof(value)
            );
}
