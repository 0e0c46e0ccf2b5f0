namespace ActorCluster.Persistence;

/// <summary>An event or a snapshot as it is stored in the database.</summary>
/// <param name="Seq">Its sequence number.</param>
/// <param name="Created">When it was written, in ticks.</param>
/// <param name="Serializer">
/// The serializer's id. Null in rows from older Akka.NET plugins, whose manifest names a type.
/// </param>
/// <param name="Manifest">The manifest, from which the serializer knows the type.</param>
/// <param name="Bytes">The serialized value.</param>
/// <param name="IsDeleted">Whether it is a deleted event that is kept so that its sequence number stays in use.</param>
internal readonly record struct PersistedRow(
    long Seq,
    long Created,
    int? Serializer,
    string Manifest,
    byte[] Bytes,
    bool IsDeleted
);
