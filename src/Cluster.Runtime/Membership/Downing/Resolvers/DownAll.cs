using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which no side survives: every node that cannot reach a running member stops.
/// </summary>
internal sealed class DownAll : ISplitBrainResolver
{
    public string Name => "down-all";

    public TimeSpan? Wait(Side side) => null;
}
