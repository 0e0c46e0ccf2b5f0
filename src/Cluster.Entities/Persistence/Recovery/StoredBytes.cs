using Akka.Actor;
using Akka.Serialization;

namespace ActorCluster.Persistence;

/// <summary>
/// Converts a value to and from its stored form in the journal and the snapshot store: serializer id, manifest and
/// bytes.
/// </summary>
internal static class StoredBytes
{
    public static (int Serializer, string Manifest, byte[] Bytes) Of(
        object value,
        ExtendedActorSystem system,
        string? defaultSerializer = null
    )
    {
        var serializer = system.Serialization.FindSerializerForType(value.GetType(), defaultSerializer);
        // A value of the application may hold actor references. WithTransport makes Akka write their full addresses.
        var bytes =
            value is IWire
                ? serializer.ToBinary(value)
                : Serialization.WithTransport(system, (serializer, value), static state =>
                    state.serializer.ToBinary(state.value)
                );
        return (serializer.Identifier, Serialization.ManifestFor(serializer, value), bytes);
    }

    /// <summary>Deserializes a row. Any exception of an application's serializer is passed on.</summary>
    /// <param name="row">An event or a snapshot.</param>
    /// <param name="system">Provides the serializers.</param>
    /// <param name="defaultSerializer">The plugin's setting <c>serializer</c>, for a row that names none.</param>
    public static object Read(in PersistedRow row, ExtendedActorSystem system, string? defaultSerializer)
    {
        // The other readers of an entity's rows go by the manifest alone too.
        if (
            row.Serializer == WireSerializer.Number
            || row.Manifest is JournalSchema.EntityEventManifest or JournalSchema.EntitySnapshotManifest
        )
            return ReadWire(row, system);
        if (row.Serializer is { } id)
            return system.Serialization.Deserialize(row.Bytes, id, row.Manifest);
        var type = Type.GetType(row.Manifest, throwOnError: true);
        var serializer = system.Serialization.FindSerializerForType(type, defaultSerializer);
        return system.Serialization.Deserialize(row.Bytes, serializer.Identifier, type);
    }

    /// <summary>
    /// Returns an <see cref="UnknownWire"/> for a row that cannot be read. An exception would stop the entity, which
    /// would then recover and fail again for each call.
    /// </summary>
    private static object ReadWire(in PersistedRow row, ExtendedActorSystem system)
    {
        try
        {
            return system.Serialization.Deserialize(row.Bytes, WireSerializer.Number, row.Manifest);
        }
        catch (Exception cause)
        {
            return new UnknownWire(row.Manifest) { Error = cause.Message };
        }
    }
}
