using System.Collections.Immutable;

namespace ActorCluster.Downing;

/// <summary>A network partition as one node sees it.</summary>
/// <param name="Members">All members, the oldest first.</param>
/// <param name="WitnessesSeen">
/// How many of <c>Cluster:Downing:Witnesses</c> have responded to this node since it detected the partition.
/// </param>
public sealed record Side(ImmutableArray<SideMember> Members, int WitnessesSeen = 0)
{
    /// <summary>The wait of the side that should go on.</summary>
    public static readonly TimeSpan First = TimeSpan.Zero;

    /// <summary>The wait of a side that goes on only where no other does.</summary>
    public static readonly TimeSpan Last = TimeSpan.FromSeconds(3);

    /// <summary>How many members vote.</summary>
    public int Voters => Members.Count(m => m.Votes);

    /// <summary>How many of those are on this side.</summary>
    public int VotersHeard => Members.Count(m => m.Votes && m.IsHeard);

    /// <summary>The oldest of those who vote is on this side.</summary>
    public bool HearsOldest => Members.FirstOrDefault(m => m.Votes)?.IsHeard == true;

    /// <summary>The wait of a side that should go on, by how many it would put out: a node with several bad links must be out before it can act.</summary>
    internal TimeSpan AsWinner => TimeSpan.FromSeconds(Voters - VotersHeard <= 1 ? 0 : 2 * VotersHeard >= Voters ? 1 : 2);
}

/// <summary>A member as one node sees it.</summary>
/// <param name="Name">Of its node.</param>
/// <param name="IsHeard">By this node's own failure detector; a node hears itself.</param>
/// <param name="Votes">It has <c>Cluster:Downing:Role</c>, or nobody has.</param>
/// <param name="Zone">Its <c>Cluster:Node:Zone</c>.</param>
public sealed record SideMember(string Name, bool IsHeard, bool Votes = true, string Zone = "");
