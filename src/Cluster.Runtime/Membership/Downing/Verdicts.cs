using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>Whom a node may try to declare out, and why. The store has the last word.</summary>
internal static class Verdicts
{
    /// <summary>So many of the oldest look at once whether a suspect has ended. All of twenty would queue at the cluster's row for seconds.</summary>
    private const int FirstToLook = 4;

    /// <summary>Links that were cut together come back one after the other: whoever is heard again is waited with for the rest.</summary>
    private static readonly TimeSpan CalmAfter = TimeSpan.FromSeconds(1);

    /// <param name="roster">What the store says.</param>
    /// <param name="self">Who asks.</param>
    /// <param name="watch">What it has seen of the others.</param>
    /// <param name="times">When silence counts.</param>
    /// <param name="isSuspect">Whose connection broke, or whose port refuses.</param>
    /// <param name="rules">Which side of a cut acts first.</param>
    /// <returns>Each life at most once, with its reasons, the surest first.</returns>
    public static ImmutableArray<(Life Life, ImmutableArray<OutReason> Reasons)> Of(Roster roster, Life self, LifeWatch watch, NodeTimes times, Func<Life, bool> isSuspect, DowningRules rules)
    {
        var isMember = self.State == LifeState.In;
        var isCutOff = CutFor(roster, self, watch) is { } cut && cut >= times.StableAfter && cut >= times.StableAfter + Wait(roster, self, watch, rules, cut);
        var suspectedAfter = !isMember ? times.SuspectedAfter : roster.In.Take(FirstToLook).Any(l => l.Id == self.Id) ? TimeSpan.Zero : times.UnheardAfter;
        var verdicts = ImmutableArray.CreateBuilder<(Life, ImmutableArray<OutReason>)>();
        foreach (var life in roster.Lives)
        {
            if (life.State == LifeState.Out || life.Id == self.Id) continue;
            var reasons = ImmutableArray.CreateBuilder<OutReason>();
            // Whom a member hears has not ended, whatever has become of its session at the store.
            var isUnheard = isMember && watch.UnheardFor(life) is not null;
            var isDoubtful = isMember && life.State == LifeState.In ? isUnheard : watch.StillFor(life) >= times.DoubtAfter;
            // Whoever only starts may be cut off from a member that lives, and whose session at the store breaks once.
            // Who had the port that this node has now need not be waited for.
            if (isDoubtful || life.Address == self.Address || (isSuspect(life) && watch.StillFor(life) >= suspectedAfter)) reasons.Add(OutReason.Dead);
            if (watch.StillFor(life) >= times.SilentAfter || (life.State == LifeState.Founding && watch.InStateFor(life) >= times.FoundingMax)) reasons.Add(OutReason.Silent);
            if (isUnheard && watch.StillFor(life) >= times.LostAfter) reasons.Add(OutReason.Lost);
            if (isUnheard && isCutOff) reasons.Add(OutReason.CutOff);
            if (reasons.Count > 0) verdicts.Add((life, reasons.ToImmutable()));
        }
        return verdicts.ToImmutable();
    }

    /// <summary>Whether this side of a cut may never act. It waits as long as the last that may: the cut may heal, and witnesses may be slow.</summary>
    public static bool MustStop(Roster roster, Life self, LifeWatch watch, NodeTimes times, DowningRules rules) =>
        CutFor(roster, self, watch) is { } cut && cut >= times.StableAfter + Side.Last && Wait(roster, self, watch, rules, cut) is null;

    /// <summary>A side is cut off as a whole, or each could lose a part: so the life that was lost last tells the time for all. Null: no cut, or one that heals.</summary>
    private static TimeSpan? CutFor(Roster roster, Life self, LifeWatch watch) =>
        self.State == LifeState.In && watch.HeardAgainFor >= CalmAfter ? roster.Lives.Min(watch.UnheardFor) : null;

    private static TimeSpan? Wait(Roster roster, Life self, LifeWatch watch, DowningRules rules, TimeSpan cut) =>
        rules.Wait([.. roster.In], life => life.Id == self.Id || watch.UnheardFor(life) is null, cut);
}
