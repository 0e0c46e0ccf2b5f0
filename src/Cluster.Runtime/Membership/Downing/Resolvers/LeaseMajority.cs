using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which the first side to reach the database survives, and a minority tries later. The
/// cluster's row in the database acts as the lease.
/// </summary>
internal sealed class LeaseMajority : ISplitBrainResolver
{
    public string Name => "lease-majority";

    public TimeSpan? Wait(Side side) => 2 * side.VotersHeard >= side.Voters ? side.WinnerWait : Side.Last;
}
