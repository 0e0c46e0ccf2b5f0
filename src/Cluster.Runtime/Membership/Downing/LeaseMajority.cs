using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>Whichever side is first at the store goes on, and one with fewer than half asks later. The cluster's row is the lease.</summary>
internal sealed class LeaseMajority : ISplitBrainResolver
{
    public string Name => "lease-majority";

    public TimeSpan? Wait(Side side) => 2 * side.VotersHeard >= side.Voters ? side.AsWinner : Side.Last;
}
