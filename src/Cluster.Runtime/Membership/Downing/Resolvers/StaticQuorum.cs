using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which a side with at least <paramref name="size"/> voters survives, and any other
/// side stops.
/// </summary>
internal sealed class StaticQuorum(int size) : ISplitBrainResolver
{
    public string Name => "static-quorum";

    public TimeSpan? Wait(Side side) => side.VotersHeard >= size ? side.WinnerWait : null;
}
