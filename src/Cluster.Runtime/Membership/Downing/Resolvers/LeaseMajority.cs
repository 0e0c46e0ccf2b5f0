using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which the first side of a network partition to lock the cluster's row in the database
/// survives; that row acts as the lease. A side with fewer than half of the voters waits longer before it tries.
/// </summary>
internal sealed class LeaseMajority : ISplitBrainResolver
{
    public string Name => "lease-majority";

    public TimeSpan? Wait(Side side) => 2 * side.VotersHeard >= side.Voters ? side.WinnerWait : Side.Last;
}
