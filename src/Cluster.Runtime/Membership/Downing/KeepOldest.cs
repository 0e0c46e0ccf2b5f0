using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>The side with the oldest member survives, so that coordinators and singletons stay where they are.</summary>
internal sealed class KeepOldest(bool downIfAlone, bool isStrict) : ISplitBrainResolver
{
    public string Name => "keep-oldest";

    public TimeSpan? Wait(Side side)
    {
        var isOldestAlone = side.Voters > 2 && side.VotersHeard == (side.HearsOldest ? 1 : side.Voters - 1);
        var wins = downIfAlone && isOldestAlone ? !side.HearsOldest : side.HearsOldest;
        return wins ? side.AsWinner
            : isStrict ? null
            : 2 * Side.Last;
    }
}
