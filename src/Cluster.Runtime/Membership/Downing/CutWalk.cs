using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Downing;

/// <summary>Simulates every network partition of a cluster in virtual time, with the nodes' own rules and default timings.</summary>
public static class CutWalk
{
    /// <summary>Seven nodes fall apart in 876 ways.</summary>
    public const int NodesMax = 7;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    /// <summary>Returns the outcome of every way to split the nodes into two or more groups.</summary>
    /// <param name="resolver">The resolver that all nodes use.</param>
    /// <param name="nodes">2 to <see cref="NodesMax"/>.</param>
    /// <param name="varyStore">Whether to also vary which groups reach the database; otherwise all do.</param>
    /// <param name="witnesses">The number of witnesses. If there are any, the groups that reach them are varied too.</param>
    public static IEnumerable<CutOutcome> All(ISplitBrainResolver resolver, int nodes, bool varyStore = false, int witnesses = 0)
    {
        ArgumentNullException.ThrowIfNull(resolver);
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(nodes, NodesMax);
        return
            from groups in Divisions(nodes).Where(d => d.Length > 1).OrderBy(d => d.Length)
            from store in varyStore ? Choices(groups) : [groups]
            from witness in witnesses > 0 ? Choices(groups) : [[]]
            select Play(resolver, groups, store, witness, witnesses);
    }

    internal static CutOutcome Play(ISplitBrainResolver resolver, ImmutableArray<string> groups, ImmutableArray<string> store, ImmutableArray<string> witness, int witnesses)
    {
        var times = NodeTimes.Default;
        var groupOf = groups.SelectMany(g => g.Split(' ').Select(name => (name, g))).ToDictionary();
        var lives = groupOf.Keys.Order(StringComparer.Ordinal).Select((name, i) => new Life { Id = i, Name = name, Address = name, Uid = i, State = LifeState.In }).ToArray();
        var judges = lives.Where(l => store.Contains(groupOf[l.Name])).ToDictionary(
            l => l.Id, l => new Judge(l.Id, times, new DowningRules(resolver) { WitnessesSeen = _ => witness.Contains(groupOf[l.Name]) ? witnesses : 0 }));
        var (decided, isRace) = (TimeSpan.Zero, false);
        for (var now = TimeSpan.Zero; now < Longest && Serving().Any() && lives.Where(IsIn).DistinctBy(l => groupOf[l.Name]).Count() > 1; now += Step)
        {
            foreach (var life in Serving()) lives[life.Id] = life with { Pulse = life.Pulse + 1 };
            var roster = Roster.Empty with { Lives = [.. lives] };
            var looks = Serving().Select(me => (me.Id, Verdicts: judges[me.Id].Look(
                roster, l => now < times.UnheardAfter || !IsIn(l) || groupOf[l.Name] == groupOf[me.Name], static _ => false, now))).ToList();
            isRace |= looks.Where(l => l.Verdicts.Any(v => v.Reasons.Contains(OutReason.CutOff))).DistinctBy(l => groupOf[lives[l.Id].Name]).Count() > 1;
            // As in the store: who is out decides nothing, and no process has ended.
            foreach (var (id, verdicts) in looks.Where(l => IsIn(lives[l.Id])))
            {
                foreach (var gone in judges[id].Stops is null ? verdicts.Where(v => v.Reasons is not [OutReason.Dead]).Select(v => v.Life) : [lives[id]])
                    (lives[gone.Id], decided) = (gone with { State = LifeState.Out }, now);
            }
        }
        return new CutOutcome(groups, store, witness, [.. Serving().Select(l => l.Name)], [.. lives.Where(l => !IsIn(l)).Select(l => l.Name)], decided.TotalSeconds, isRace);

        IEnumerable<Life> Serving() => lives.Where(l => IsIn(l) && judges.ContainsKey(l.Id));
    }

    private static bool IsIn(Life life) => life.State == LifeState.In;

    private static IEnumerable<ImmutableArray<string>> Divisions(int nodes) => nodes == 0 ? [[]]
        : Divisions(nodes - 1).SelectMany(groups => groups.Select((group, i) => groups.SetItem(i, $"{group} n{nodes}")).Append(groups.Add($"n{nodes}")));

    private static IEnumerable<ImmutableArray<string>> Choices(ImmutableArray<string> groups) =>
        Enumerable.Range(0, 1 << groups.Length).Select(without => groups.Where((_, i) => (without & (1 << i)) == 0).ToImmutableArray());
}
