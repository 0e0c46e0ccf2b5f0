using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Downing;

/// <summary>Simulates every network partition of a cluster in virtual time, with the nodes' own rules and default timings.</summary>
public static class CutWalk
{
    /// <summary>Seven nodes can be partitioned in 876 ways.</summary>
    public const int NodesMax = 7;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    /// <summary>Returns the outcome of every way to split the nodes into two or more groups.</summary>
    /// <param name="resolver">The resolver that all nodes use.</param>
    /// <param name="nodes">2 to <see cref="NodesMax"/>.</param>
    /// <param name="varyStore">Whether to also vary which groups reach the database; otherwise all do.</param>
    /// <param name="witnesses">The number of witnesses. If there are any, the groups that reach them are varied too.</param>
    public static IEnumerable<CutOutcome> All(
        ISplitBrainResolver resolver,
        int nodes,
        bool varyStore = false,
        int witnesses = 0
    )
    {
        ArgumentNullException.ThrowIfNull(resolver);
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(nodes, NodesMax);
        return from groups in Divisions(nodes).Where(d => d.Length > 1).OrderBy(d => d.Length)
            from store in varyStore ? Choices(groups) : [groups]
            from witness in witnesses > 0
                ? Choices(groups)
                :
                [
                    [],
                ]
            select Play(resolver, groups, store, witness, witnesses);
    }

    internal static CutOutcome Play(
        ISplitBrainResolver resolver,
        ImmutableArray<string> groups,
        ImmutableArray<string> store,
        ImmutableArray<string> witness,
        int witnesses
    )
    {
        var times = NodeTimes.Default;
        var groupOf = groups.SelectMany(g => g.Split(' ').Select(name => (name, g))).ToDictionary();
        var incarnations = groupOf
            .Keys.Order(StringComparer.Ordinal)
            .Select(
                (name, i) =>
                    new Incarnation
                    {
                        Id = i,
                        Name = name,
                        Address = name,
                        Uid = i,
                        State = IncarnationState.Up,
                    }
            )
            .ToArray();
        var judges = incarnations
            .Where(row => store.Contains(groupOf[row.Name]))
            .ToDictionary(
                row => row.Id,
                row => new DowningDecider(
                    row.Id,
                    times,
                    new DowningRules(resolver)
                    {
                        WitnessesSeen = _ => witness.Contains(groupOf[row.Name]) ? witnesses : 0,
                    }
                )
            );
        var (decided, isRace) = (TimeSpan.Zero, false);
        for (
            var now = TimeSpan.Zero;
            now < Longest
                && Serving().Any()
                && incarnations.Where(IsIn).DistinctBy(row => groupOf[row.Name]).Count() > 1;
            now += Step
        )
        {
            foreach (var incarnation in Serving())
                incarnations[incarnation.Id] = incarnation with { Heartbeat = incarnation.Heartbeat + 1 };
            var snapshot = MembershipSnapshot.Empty with { Incarnations = [.. incarnations] };
            var looks = Serving()
                .Select(me =>
                    (
                        me.Id,
                        Verdicts: judges[me.Id]
                            .Decide(
                                snapshot,
                                row =>
                                    now < times.UnreachableAfter || !IsIn(row) || groupOf[row.Name] == groupOf[me.Name],
                                static _ => false,
                                now
                            )
                    )
                )
                .ToList();
            isRace |=
                looks
                    .Where(row => row.Verdicts.Any(v => v.Reasons.Contains(DownReason.Partitioned)))
                    .DistinctBy(row => groupOf[incarnations[row.Id].Name])
                    .Count() > 1;
            // As in the database, a downed node decides nothing. No process has crashed.
            foreach (var (id, verdicts) in looks.Where(row => IsIn(incarnations[row.Id])))
            {
                foreach (
                    var gone in judges[id].StopReason is null
                        ? verdicts.Where(v => v.Reasons is not [DownReason.Crashed]).Select(v => v.Incarnation)
                        : [incarnations[id]]
                )
                    (incarnations[gone.Id], decided) = (gone with { State = IncarnationState.Down }, now);
            }
        }
        return new CutOutcome(
            groups,
            store,
            witness,
            [.. Serving().Select(row => row.Name)],
            [.. incarnations.Where(row => !IsIn(row)).Select(row => row.Name)],
            decided.TotalSeconds,
            isRace
        );

        IEnumerable<Incarnation> Serving() => incarnations.Where(row => IsIn(row) && judges.ContainsKey(row.Id));
    }

    private static bool IsIn(Incarnation incarnation) => incarnation.State == IncarnationState.Up;

    private static IEnumerable<ImmutableArray<string>> Divisions(int nodes) =>
        nodes == 0
            ?
            [
                [],
            ]
            : Divisions(nodes - 1)
                .SelectMany(groups =>
                    groups.Select((group, i) => groups.SetItem(i, $"{group} n{nodes}")).Append(groups.Add($"n{nodes}"))
                );

    private static IEnumerable<ImmutableArray<string>> Choices(ImmutableArray<string> groups) =>
        Enumerable
            .Range(0, 1 << groups.Length)
            .Select(without => groups.Where((_, i) => (without & (1 << i)) == 0).ToImmutableArray());
}
