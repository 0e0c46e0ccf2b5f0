namespace ActorCluster.Upgrades;

/// <summary>A converted row of the classic engine, to be written to our journal or snapshot table.</summary>
/// <param name="Id">The entity's persistence id.</param>
/// <param name="Seq">The event's sequence number, or that of the newest event that a snapshot covers.</param>
/// <param name="AtUnixMs">When the original row was written.</param>
/// <param name="Message">The serialized event or snapshot.</param>
internal readonly record struct MigratedRow(string Id, long Seq, long AtUnixMs, MigratedMessage Message);
