using System.Collections.Immutable;

namespace ActorCluster.Downing;

/// <summary>
/// A network partition ("cut") that <see cref="CutWalk"/> has simulated, and its outcome. Nodes are named n1 (the
/// oldest), n2 and so on; a group is a list of names separated by spaces.
/// </summary>
/// <param name="Groups">The groups, whose nodes reach each other and no others.</param>
/// <param name="Store">The groups that reach the database.</param>
/// <param name="Witness">
/// The groups that reach the witnesses, which are external addresses that help to choose the surviving group.
/// </param>
/// <param name="Lives">The nodes that survive and serve afterwards.</param>
/// <param name="Stops">The nodes that are downed.</param>
/// <param name="Seconds">The time from the partition to the decision.</param>
/// <param name="IsRace">Whether several groups act at the same moment, so that any of them may survive.</param>
public sealed record CutOutcome(
    ImmutableArray<string> Groups,
    ImmutableArray<string> Store,
    ImmutableArray<string> Witness,
    ImmutableArray<string> Lives,
    ImmutableArray<string> Stops,
    double Seconds,
    bool IsRace
)
{
    /// <summary>Whether no node survives, although some reach the database.</summary>
    public bool StopsEverybody => Lives.IsEmpty && !Store.IsEmpty;

    /// <summary>
    /// Whether a group stops although it reaches the database and is larger than the surviving group.
    /// </summary>
    public bool KeepsFewer => !Lives.IsEmpty && Store.Any(group => group.Split(' ').Length > Lives.Length);
}
