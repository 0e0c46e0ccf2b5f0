using System.Collections.Immutable;

namespace ActorCluster.Downing;

/// <summary>
/// A network partition as one node sees it. The node's side consists of the members that it can reach.
/// </summary>
/// <param name="Members">All members, the oldest first.</param>
/// <param name="WitnessesSeen">
/// How many of <c>Cluster:Downing:Witnesses</c> have responded to this node since it detected the partition.
/// </param>
public sealed record Side(ImmutableArray<SideMember> Members, int WitnessesSeen = 0)
{
    /// <summary>
    /// The result of <see cref="ISplitBrainResolver.Wait"/> for the side that should survive: it downs the members that
    /// it cannot reach without further delay.
    /// </summary>
    public static readonly TimeSpan First = TimeSpan.Zero;

    /// <summary>The wait of a side that should survive only if no other side has downed it by then.</summary>
    public static readonly TimeSpan Last = TimeSpan.FromSeconds(3);

    /// <summary>How many members vote.</summary>
    public int Voters => Members.Count(m => m.Votes);

    /// <summary>How many of the voters are on this side.</summary>
    public int VotersHeard => Members.Count(m => m.Votes && m.IsHeard);

    /// <summary>Whether the oldest voter is on this side.</summary>
    public bool HearsOldest => Members.FirstOrDefault(m => m.Votes)?.IsHeard == true;

    /// <summary>
    /// The wait that the built-in resolvers give to a side that should survive. It is longer if the side would down
    /// more than one voter, so that as few nodes as possible are lost. Suppose that node A has lost its links to B and
    /// C, while all other links work. A would down two nodes, but B and C would each down only A. So B and C act first,
    /// and only A is lost.
    /// </summary>
    internal TimeSpan WinnerWait
    {
        get
        {
            var unreachableVoters = Voters - VotersHeard;
            if (unreachableVoters <= 1)
                return TimeSpan.Zero;
            return TimeSpan.FromSeconds(2 * VotersHeard >= Voters ? 1 : 2);
        }
    }
}

/// <summary>A member as one node sees it.</summary>
/// <param name="Name">The name of its node.</param>
/// <param name="IsHeard">
/// Whether it is reachable according to this node's failure detector. A node always reaches itself.
/// </param>
/// <param name="Votes">Whether it has <c>Cluster:Downing:Role</c>. If no member has that role, all vote.</param>
/// <param name="Zone">Its <c>Cluster:Node:Zone</c>.</param>
public sealed record SideMember(string Name, bool IsHeard, bool Votes = true, string Zone = "");
