using ActorCluster.Membership;

namespace ActorCluster.Links;

/// <summary>Whom a node asks to pass on its connections.</summary>
internal static class DetourRule
{
    /// <summary>Who has lost more links has a fault of its own, or is on one side of a split: that is for the resolver.</summary>
    public const int BrokenMax = 3;

    private const int AskedAtOnce = 3;

    /// <param name="snapshot">The rows.</param>
    /// <param name="self">Who asks.</param>
    /// <param name="broken">The incarnations that it does not reach directly.</param>
    /// <param name="turn">Each asks the next few.</param>
    public static IEnumerable<Incarnation> Helpers(
        MembershipSnapshot snapshot,
        long self,
        IReadOnlyCollection<long> broken,
        long turn
    )
    {
        if (broken.Count > BrokenMax)
            return [];
        var all = snapshot.Members.Where(row => row.Id != self && !broken.Contains(row.Id)).ToList();
        return Enumerable
            .Range(0, Math.Min(AskedAtOnce, all.Count))
            .Select(i => all[(int)((turn * AskedAtOnce + i) % all.Count)]);
    }
}
