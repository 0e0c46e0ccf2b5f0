using ActorCluster.Events;
using ActorCluster.Membership;

namespace ActorCluster.Hooks;

/// <summary>Runs the checkers of a node, and does what they say.</summary>
internal sealed class Checkers(string node, IReadOnlyList<Checker> all, EventWriter chronicle)
{
    private static readonly TimeSpan ActEvery = TimeSpan.FromSeconds(1);

    /// <summary>For the doctor.</summary>
    public IEnumerable<string> Warnings => all.Where(c => c.Fault is not null).Select(c => Words(c, c.Fault));

    private IEnumerable<Checker> Draining => all.Where(c => c.Options.Does == CheckerDeed.Drain);

    /// <summary>A node that would leave again does not join, and one that would drain begins so.</summary>
    public async Task PassAsync(Action<string> waits, CancellationToken stop)
    {
        foreach (var checker in all.Where(c => c.Options.Does == CheckerDeed.Leave))
        {
            var hasFailed = false;
            for (; await checker.LookAsync(stop).ConfigureAwait(false) is { } fault; hasFailed = true)
            {
                waits(Words(checker, fault));
                await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false);
            }
            if (hasFailed)
                Tell(checker);
        }
        foreach (var checker in Draining)
            if (checker.Saw(await checker.LookAsync(stop).ConfigureAwait(false), isFirst: true))
                Tell(checker);
    }

    /// <summary>An operator's order is never taken back here. A checker's is, also where no other node is left.</summary>
    public async Task DrainAsync(MembershipAgent membership, Drains drains, CancellationToken stop)
    {
        var isWanted =
            Draining.Any(c => c.Fault is not null) && membership.Snapshot.HasOtherRoomHost(membership.Self.Id);
        var emptyBy = membership.Snapshot.Find(membership.Self.Id)?.DrainBy;
        if (emptyBy == (isWanted ? null : Drains.ByChecker))
            await drains.RequestAsync(node, isWanted ? Drains.ByChecker : null, stop).ConfigureAwait(false);
    }

    public Task RunAsync(MembershipAgent membership, Drains drains, Action<string> leave, CancellationToken stop) =>
        Task.WhenAll([
            .. all.Select(checker => WatchAsync(checker, leave, stop)),
            KeepDrainAsync(membership, drains, stop),
        ]);

    private async Task WatchAsync(Checker checker, Action<string> leave, CancellationToken stop)
    {
        for (; ; await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false))
        {
            var fault = await checker.LookAsync(stop).ConfigureAwait(false);
            if (stop.IsCancellationRequested || !checker.Saw(fault))
                continue;
            Tell(checker);
            if (fault is not null && checker.Options.Does == CheckerDeed.Leave)
                leave(Words(checker, fault));
        }
    }

    private async Task KeepDrainAsync(MembershipAgent membership, Drains drains, CancellationToken stop)
    {
        for (; Draining.Any(); await Task.Delay(ActEvery, stop).ConfigureAwait(false))
            await DrainAsync(membership, drains, stop).ConfigureAwait(false);
    }

    private void Tell(Checker checker) =>
        chronicle.Tell(ClusterEvent.New(ClusterEvent.Checker, node, Words(checker, checker.Fault)));

    private string Words(Checker checker, string? fault) =>
        $"The checker {checker.Name} on {node} {(fault is null ? "passes again" : $"fails: {fault}")}";
}
