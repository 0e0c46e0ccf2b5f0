using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which the larger side acts first, and so survives. Of two equal halves, the one with
/// the oldest member acts first.
/// </summary>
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
