using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Downing;

/// <summary>
/// Simulates every network partition ("cut") of a cluster in virtual time, with the nodes' own rules and default
/// timings.
/// </summary>
public static class CutWalk
{
    /// <summary>The largest cluster that can be simulated. Seven nodes can be partitioned in 876 ways.</summary>
    public const int NodesMax = 7;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan SimulatedTimeMax = TimeSpan.FromMinutes(2);

    /// <summary>Returns the outcome of every way to split the nodes into two or more groups.</summary>
    /// <param name="resolver">The resolver that all nodes use.</param>
    /// <param name="nodes">The number of nodes, 2 to <see cref="NodesMax"/>.</param>
    /// <param name="varyStore">Whether to also vary which groups reach the database; otherwise all do.</param>
    /// <param name="witnesses">
    /// The number of witnesses. If there are any, the groups that reach them are varied too.
    /// </param>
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
        ImmutableArray<string> noGroups = [];
        return from groups in Partitions(nodes).Where(d => d.Length > 1).OrderBy(d => d.Length)
            from store in varyStore ? Subsets(groups) : [groups]
            from witness in witnesses > 0 ? Subsets(groups) : [noGroups]
            select Simulate(resolver, groups, store, witness, witnesses);
    }

    /// <summary>Simulates one partition. <see cref="CutOutcome"/> describes the groups.</summary>
    internal static CutOutcome Simulate(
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
        var deciders = incarnations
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
        var decidedAt = TimeSpan.Zero;
        var isRace = false;
        for (var now = TimeSpan.Zero; now < SimulatedTimeMax && IsUnresolved(); now += Step)
        {
            foreach (var incarnation in Serving())
                incarnations[incarnation.Id] = incarnation with { Heartbeat = incarnation.Heartbeat + 1 };
            var snapshot = MembershipSnapshot.Empty with { Incarnations = [.. incarnations] };
            var decisions = Serving()
                .Select(node =>
                    (
                        node.Id,
                        Verdicts: deciders[node.Id]
                            .Decide(
                                snapshot,
                                row =>
                                    now < times.UnreachableAfter
                                    || !IsUp(row)
                                    || groupOf[row.Name] == groupOf[node.Name],
                                static _ => false,
                                now
                            )
                    )
                )
                .ToList();
            isRace |=
                decisions
                    .Where(row => row.Verdicts.Any(v => v.Reasons.Contains(DownReason.Partitioned)))
                    .DistinctBy(row => groupOf[incarnations[row.Id].Name])
                    .Count() > 1;
            // As in a real cluster, the first decision wins: a node that has just been downed can no longer down
            // others. No process crashes in the simulation, so a suspected crash downs no node.
            foreach (var (id, verdicts) in decisions.Where(row => IsUp(incarnations[row.Id])))
            {
                var toDown = deciders[id].StopReason is null
                    ? verdicts.Where(v => v.Reasons is not [DownReason.Crashed]).Select(v => v.Incarnation)
                    : [incarnations[id]];
                foreach (var downed in toDown)
                {
                    incarnations[downed.Id] = downed with { State = IncarnationState.Down };
                    decidedAt = now;
                }
            }
        }
        return new CutOutcome(
            groups,
            store,
            witness,
            [.. Serving().Select(row => row.Name)],
            [.. incarnations.Where(row => !IsUp(row)).Select(row => row.Name)],
            decidedAt.TotalSeconds,
            isRace
        );

        IEnumerable<Incarnation> Serving() => incarnations.Where(row => IsUp(row) && deciders.ContainsKey(row.Id));

        bool IsUnresolved() =>
            Serving().Any() && incarnations.Where(IsUp).DistinctBy(row => groupOf[row.Name]).Count() > 1;
    }

    private static bool IsUp(Incarnation incarnation) => incarnation.State == IncarnationState.Up;

    /// <summary>Returns every way to divide the nodes into groups.</summary>
    private static IEnumerable<ImmutableArray<string>> Partitions(int nodes)
    {
        if (nodes == 0)
            return [ImmutableArray<string>.Empty];
        // The last node either joins one of the groups of the others, or forms a group of its own.
        return Partitions(nodes - 1)
            .SelectMany(groups =>
                groups.Select((group, i) => groups.SetItem(i, $"{group} n{nodes}")).Append(groups.Add($"n{nodes}"))
            );
    }

    private static IEnumerable<ImmutableArray<string>> Subsets(ImmutableArray<string> groups) =>
        Enumerable
            .Range(0, 1 << groups.Length)
            .Select(excludedBits => groups.Where((_, i) => (excludedBits & (1 << i)) == 0).ToImmutableArray());
}
