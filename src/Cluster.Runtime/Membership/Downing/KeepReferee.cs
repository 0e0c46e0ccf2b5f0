using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>The side goes on that has a certain node, or that sees witnesses outside the cluster.</summary>
/// <param name="referee">The node; empty: witnesses count.</param>
/// <param name="voters">So many the node's side needs.</param>
/// <param name="witnesses">So many a side must see.</param>
/// <param name="isStrict">Other sides stop.</param>
internal sealed class KeepReferee(string referee, int voters, int witnesses, bool isStrict) : ISplitBrainResolver
{
    private static readonly KeepMajority BySize = new();

    public string Name => "keep-referee";

    public TimeSpan? Wait(Side side)
    {
        if (referee.Length > 0 && side.Members.Any(m => m.Name == referee && m.IsHeard) && side.VotersHeard >= voters) return side.AsWinner;
        if (referee.Length == 0 && side.WitnessesSeen >= witnesses) return BySize.Wait(side); // Both sides may see them.
        return isStrict ? null : 2 * Side.Last + BySize.Wait(side);
    }
}
