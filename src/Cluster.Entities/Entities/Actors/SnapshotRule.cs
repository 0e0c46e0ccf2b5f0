namespace ActorCluster.Entities;

/// <summary>
/// Decides when an entity saves a snapshot. A small snapshot is cheap to write, so small entities save often, and have
/// little to replay after a crash.
/// </summary>
/// <remarks>
/// A <c>size</c> counts the entries of the state and the remembered commands, and a <c>tail</c> the events since the
/// last snapshot.
/// </remarks>
internal static class SnapshotRule
{
    /// <summary>A snapshot is due after at most this many events, however large the entity is.</summary>
    public const int TailMax = 1_000;

    /// <summary>No entity saves a snapshot for fewer events.</summary>
    public const int TailMin = 16;

    /// <summary>Returns whether a running entity should save a snapshot now.</summary>
    public static bool IsDue(long tail, int size) => tail >= Math.Clamp(size / 4, 4 * TailMin, TailMax);

    /// <summary>Returns whether an entity that is about to move or passivate should save a snapshot.</summary>
    public static bool IsWorthwhile(long tail, int size) => tail >= Math.Clamp(size / 16, TailMin, TailMax / 4);
}
