using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>The more of the cluster a side has, the sooner it acts; of two halves that with the oldest.</summary>
internal sealed class KeepMajority(bool minorityStops = false) : ISplitBrainResolver
{
    public string Name => "keep-majority";

    public TimeSpan? Wait(Side side) => (2 * side.VotersHeard - side.Voters) switch
    {
        > 0 => side.AsWinner,
        0 when side.HearsOldest => TimeSpan.FromSeconds(1),
        _ when minorityStops => null,
        0 => TimeSpan.FromSeconds(2),
        _ => Side.Last,
    };
}
