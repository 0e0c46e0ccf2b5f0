namespace ActorCluster.Upgrades;

/// <summary>A row of the classic engine's journal.</summary>
/// <param name="Entity">The entity's type and id, such as <c>room/lobby</c>.</param>
/// <param name="Seq">The event's sequence number in the entity's history, starting at 1.</param>
/// <param name="Client">The id of the client whose command caused the event, or 0 for none.</param>
/// <param name="ClientSeq">The client's sequence number for that command.</param>
/// <param name="Kind">The manifest of the payload.</param>
/// <param name="Payload">The serialized event.</param>
/// <param name="Result">The serialized reply to the client, or empty for none.</param>
/// <param name="AtUnixMs">When the entity decided on the event.</param>
/// <param name="StoredUnixMs">When the row was written, by the database's clock.</param>
internal sealed record ClassicRow(
    string Entity,
    long Seq,
    UInt128 Client,
    long ClientSeq,
    string Kind,
    byte[] Payload,
    byte[] Result,
    long AtUnixMs,
    long StoredUnixMs
);
