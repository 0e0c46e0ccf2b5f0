using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>The larger side acts first. Of two equal halves, the one with the oldest member does.</summary>
internal sealed class KeepMajority(bool minorityStops = false) : ISplitBrainResolver
{
    public string Name => "keep-majority";

    public TimeSpan? Wait(Side side) =>
        (2 * side.VotersHeard - side.Voters) switch
        {
            > 0 => side.AsWinner,
            0 when side.HearsOldest => TimeSpan.FromSeconds(1),
            _ when minorityStops => null,
            0 => TimeSpan.FromSeconds(2),
            _ => Side.Last,
        };
}
