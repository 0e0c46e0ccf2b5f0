namespace ActorCluster.Legacy;

/// <summary>A row of the former engine's journal.</summary>
/// <param name="Entity">Its type and id: <c>room/lobby</c>.</param>
/// <param name="Seq">Its place in the entity's history, 1 upwards.</param>
/// <param name="Client">Whose command it answers, if any; 0 for none.</param>
/// <param name="ClientSeq">The client's number for that command.</param>
/// <param name="Kind">What the payload is.</param>
/// <param name="Payload">What happened.</param>
/// <param name="Result">What the client was answered; empty for nothing.</param>
/// <param name="AtUnixMs">When its owner decided it.</param>
/// <param name="StoredUnixMs">When it was written, by the store's clock.</param>
internal sealed record FormerRow(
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
