using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>Every node that cannot reach a running member stops.</summary>
internal sealed class DownAll : ISplitBrainResolver
{
    public string Name => "down-all";

    public TimeSpan? Wait(Side side) => null;
}
