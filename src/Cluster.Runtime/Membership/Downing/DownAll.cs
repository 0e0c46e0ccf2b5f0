using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>Whoever misses a member that lives stops.</summary>
internal sealed class DownAll : ISplitBrainResolver
{
    public string Name => "down-all";

    public TimeSpan? Wait(Side side) => null;
}
