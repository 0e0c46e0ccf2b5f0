using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which a side of a network partition survives if it contains a certain node (the
/// referee), or if it reaches enough witnesses, which are addresses outside the cluster.
/// </summary>
/// <param name="referee">The name of the referee; if it is empty, witnesses decide.</param>
/// <param name="voters">The number of voters that the referee's side needs.</param>
/// <param name="witnesses">The number of witnesses that a side must reach.</param>
/// <param name="isStrict">
/// Whether the losing sides always stop. Otherwise they wait longer, and one of them survives if no other side has
/// downed it by then.
/// </param>
internal sealed class KeepReferee(string referee, int voters, int witnesses, bool isStrict) : ISplitBrainResolver
{
    private static readonly KeepMajority BySize = new();

    public string Name => "keep-referee";

    public TimeSpan? Wait(Side side)
    {
        if (referee.Length > 0 && side.Members.Any(m => m.Name == referee && m.IsHeard) && side.VotersHeard >= voters)
            return side.WinnerWait;
        // Both sides may reach the witnesses, so their size decides between them.
        if (referee.Length == 0 && side.WitnessesSeen >= witnesses)
            return BySize.Wait(side);
        return isStrict ? null : 2 * Side.Last + BySize.Wait(side);
    }
}
