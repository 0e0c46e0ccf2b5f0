using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>What one life makes of the rows, look after look. Without clock, network or store: nodes and <see cref="CutWalk"/> run the same.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class Judge(long self, NodeTimes times, DowningRules rules)
{
    /// <summary>A side that must stop does so this much later, whatever it sees by then: else the slowest node would find its rivals gone, and stay.</summary>
    private static readonly TimeSpan StopsAfter = TimeSpan.FromSeconds(2);

    private TimeSpan? _stopsAt;

    public LifeWatch Watch { get; } = new();

    /// <summary>Why this life must stop now; null while it need not.</summary>
    public string? Stops { get; private set; }

    /// <summary>Takes in what was just read; returns whom this life may try to declare out.</summary>
    public ImmutableArray<(Life Life, ImmutableArray<OutReason> Reasons)> Look(Roster roster, Func<Life, bool> isHeard, Func<Life, bool> isSuspect, TimeSpan now)
    {
        Watch.Saw(roster, isHeard, now);
        var me = roster.Find(self)!;
        var verdicts = Verdicts.Of(roster, me, Watch, times, isSuspect, rules);
        if (Verdicts.MustStop(roster, me, Watch, times, rules)) _stopsAt ??= now + StopsAfter;
        if (now >= _stopsAt) Stops = $"its side of a network partition must stop, according to {rules.Resolver.Name}";
        return _stopsAt is null ? verdicts : [];
    }

    /// <summary>From what the last look came to its verdict on a life, for people.</summary>
    public string Inputs(Roster roster, Life life, OutReason reason)
    {
        if (reason == OutReason.Dead) return $"its lock in the database was free, so {rules.Resolver.Name} was not asked";
        var (sides, unheard) = (roster.In.ToLookup(l => Watch.UnheardFor(l) is null, l => l.Name), Watch.UnheardFor(life) ?? TimeSpan.Zero);
        return FormattableString.Invariant($"{rules.Resolver.Name}; {life.Name} not heard for {unheard.TotalSeconds:0.0} s, no database heartbeat for {Watch.StillFor(life).TotalSeconds:0.0} s; ")
            + $"witnesses seen: {rules.WitnessesSeen(unheard)}; not heard: {string.Join(", ", sides[false].DefaultIfEmpty("nobody"))}; heard: {string.Join(", ", sides[true])}";
    }
}
