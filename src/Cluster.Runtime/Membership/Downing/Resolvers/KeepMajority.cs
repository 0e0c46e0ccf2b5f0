using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which the larger side of a network partition waits least before it downs the other
/// side, and so survives. Of two equal halves, the one with the oldest voter survives.
/// </summary>
/// <param name="minorityStops">
/// Whether the losing side always stops. Otherwise it waits longer, and survives if no other side has downed it by
/// then.
/// </param>
internal sealed class KeepMajority(bool minorityStops = false) : ISplitBrainResolver
{
    public string Name => "keep-majority";

    public TimeSpan? Wait(Side side)
    {
        if (2 * side.VotersHeard > side.Voters)
            return side.WinnerWait;
        var isHalf = 2 * side.VotersHeard == side.Voters;
        if (isHalf && side.HearsOldest)
            return TimeSpan.FromSeconds(1);
        if (minorityStops)
            return null;
        return isHalf ? TimeSpan.FromSeconds(2) : Side.Last;
    }
}
