using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Nodes;

namespace ActorCluster.Hooks;

/// <summary>Runs the checkers of a node, and does what they say.</summary>
internal sealed class Checkers(string node, IReadOnlyList<Checker> all, Chronicle chronicle)
{
    private static readonly TimeSpan ActEvery = TimeSpan.FromSeconds(1);

    /// <summary>For the doctor.</summary>
    public IEnumerable<string> Warnings => all.Where(c => c.Fault is not null).Select(c => Words(c, c.Fault));

    /// <summary>A node that would leave again does not join.</summary>
    public async Task PassAsync(Action<string> waits, CancellationToken stop)
    {
        foreach (var checker in all.Where(c => c.Options.Does == CheckerDeed.Leave))
        {
            while (await checker.LookAsync(stop).ConfigureAwait(false) is { } fault)
            {
                waits(Words(checker, fault));
                await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false);
            }
        }
    }

    public Task RunAsync(NodeLife life, Drains drains, Action<string> leave, CancellationToken stop) =>
        Task.WhenAll([.. all.Select(checker => WatchAsync(checker, leave, stop)), DrainAsync(life, drains, stop)]);

    private async Task WatchAsync(Checker checker, Action<string> leave, CancellationToken stop)
    {
        for (; ; await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false))
        {
            var fault = await checker.LookAsync(stop).ConfigureAwait(false);
            if (stop.IsCancellationRequested || !checker.Saw(fault)) continue;
            chronicle.Tell(ClusterEvent.New(ClusterEvent.Checker, node, Words(checker, fault)));
            if (fault is not null && checker.Options.Does == CheckerDeed.Leave) leave(Words(checker, fault));
        }
    }

    /// <summary>An operator's order is never taken back here.</summary>
    private async Task DrainAsync(NodeLife life, Drains drains, CancellationToken stop)
    {
        var draining = all.Where(c => c.Options.Does == CheckerDeed.Drain).ToList();
        for (; draining.Count > 0; await Task.Delay(ActEvery, stop).ConfigureAwait(false))
        {
            var (fails, emptyBy) = (draining.Exists(c => c.Fault is not null), life.Roster.Find(life.Self.Id)?.EmptyBy);
            if (fails && emptyBy is null) await drains.OrderAsync(node, Drains.ByChecker, stop).ConfigureAwait(false);
            if (!fails && emptyBy == Drains.ByChecker) await drains.TakeBackAsync(node, stop).ConfigureAwait(false);
        }
    }

    private string Words(Checker checker, string? fault) => $"The checker {checker.Name} on {node} {(fault is null ? "passes again" : $"fails: {fault}")}";
}
