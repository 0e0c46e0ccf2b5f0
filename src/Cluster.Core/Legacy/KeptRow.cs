namespace ActorCluster.Legacy;

/// <summary>A row of our journal or of our snapshots.</summary>
/// <param name="Id">Whose.</param>
/// <param name="Seq">Its number, or that of the newest event in a snapshot.</param>
/// <param name="AtUnixMs">When it was written.</param>
/// <param name="Message">What it says.</param>
internal readonly record struct KeptRow(string Id, long Seq, long AtUnixMs, KeptMessage Message);
