using ActorCluster.Membership;

namespace ActorCluster.Links;

/// <summary>
/// Selects the members that a node asks to relay its connections to peers that it cannot reach directly.
/// </summary>
internal static class RelayedLinkRule
{
    /// <summary>
    /// A node with more broken links than this has a problem of its own, or is on one side of a network partition. That
    /// is left to the split-brain resolver.
    /// </summary>
    public const int BrokenLinksMax = 3;

    private const int CandidatesPerRound = 3;

    /// <summary>Returns the members to try as intermediate nodes in this round.</summary>
    /// <param name="snapshot">The membership snapshot.</param>
    /// <param name="self">The id of this node's incarnation.</param>
    /// <param name="broken">The ids of the incarnations that this node cannot reach directly.</param>
    /// <param name="round">The number of the round. Each round tries the next few members.</param>
    public static IEnumerable<Incarnation> SelectIntermediates(
        MembershipSnapshot snapshot,
        long self,
        IReadOnlyCollection<long> broken,
        long round
    )
    {
        if (broken.Count > BrokenLinksMax)
            return [];
        var candidates = snapshot.Members.Where(row => row.Id != self && !broken.Contains(row.Id)).ToList();
        return Enumerable
            .Range(0, Math.Min(CandidatesPerRound, candidates.Count))
            .Select(i => candidates[(int)((round * CandidatesPerRound + i) % candidates.Count)]);
    }
}
