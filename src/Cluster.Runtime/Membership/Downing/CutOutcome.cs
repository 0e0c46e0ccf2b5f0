using System.Collections.Immutable;

namespace ActorCluster.Downing;

/// <summary>One cut, and what comes of it. Nodes are n1, the oldest, n2 and so on; a group is their names with spaces between.</summary>
/// <param name="Groups">Whose nodes hear each other, and nobody else.</param>
/// <param name="Store">Groups that reach the store.</param>
/// <param name="Witness">Groups that see the witnesses.</param>
/// <param name="Lives">Nodes that serve afterwards.</param>
/// <param name="Stops">Nodes that are out.</param>
/// <param name="Seconds">From the cut until that is decided.</param>
/// <param name="IsRace">Several groups try at the same moment: any of them may be the one that lives.</param>
public sealed record CutOutcome(
    ImmutableArray<string> Groups, ImmutableArray<string> Store, ImmutableArray<string> Witness, ImmutableArray<string> Lives, ImmutableArray<string> Stops, double Seconds, bool IsRace)
{
    /// <summary>No node goes on, although some have the store.</summary>
    public bool StopsEverybody => Lives.IsEmpty && !Store.IsEmpty;

    /// <summary>A larger group that has the store stops.</summary>
    public bool KeepsFewer => !Lives.IsEmpty && Store.Any(group => group.Split(' ').Length > Lives.Length);
}
