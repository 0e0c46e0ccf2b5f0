using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>A side with at least this many voters survives; any other stops.</summary>
internal sealed class StaticQuorum(int size) : ISplitBrainResolver
{
    public string Name => "static-quorum";

    public TimeSpan? Wait(Side side) => side.VotersHeard >= size ? side.AsWinner : null;
}
