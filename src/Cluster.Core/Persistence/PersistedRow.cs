namespace ActorCluster.Persistence;

/// <summary>An event or a snapshot as the database has it.</summary>
/// <param name="Seq">Its sequence number.</param>
/// <param name="Created">In ticks.</param>
/// <param name="Serializer">The serializer's id. Null in rows from older Akka.NET plugins, whose manifest names a type.</param>
/// <param name="Manifest">For the serializer.</param>
/// <param name="Bytes">The serialized value.</param>
/// <param name="IsDeleted">A deleted event that stays to keep its sequence number in use.</param>
internal readonly record struct PersistedRow(
    long Seq,
    long Created,
    int? Serializer,
    string Manifest,
    byte[] Bytes,
    bool IsDeleted
);
