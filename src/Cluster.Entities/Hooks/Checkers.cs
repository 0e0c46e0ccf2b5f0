using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Membership;

namespace ActorCluster.Hooks;

/// <summary>
/// Runs a node's health checkers, and takes each one's configured action when it fails: report, drain or leave.
/// </summary>
internal sealed class Checkers(string node, IReadOnlyList<Checker> checkers, EventWriter events)
{
    private static readonly TimeSpan s_drainUpdateInterval = TimeSpan.FromSeconds(1);

    /// <summary>A warning for each failing checker, for the node's diagnostics.</summary>
    public IEnumerable<Finding> Warnings =>
        checkers
            .Where(c => c.Failure is not null)
            .Select(c => Finding.Warning(Codes.CheckerFails, Describe(c, c.Failure), $"{c.Name} on {node}"));

    private IEnumerable<Checker> DrainingCheckers => checkers.Where(c => c.Options.Does == CheckerDeed.Drain);

    /// <summary>
    /// Runs the checks before the node joins. It waits until every checker whose action is
    /// <see cref="CheckerDeed.Leave"/> passes. It then runs each checker whose action is
    /// <see cref="CheckerDeed.Drain"/> once, so that a node that fails such a check is drained from the start.
    /// </summary>
    public async Task CheckBeforeJoiningAsync(Action<string> reportWait, CancellationToken stop)
    {
        foreach (var checker in checkers.Where(c => c.Options.Does == CheckerDeed.Leave))
        {
            var hasFailed = false;
            while (await checker.CheckAsync(stop).ConfigureAwait(false) is { } failure)
            {
                hasFailed = true;
                reportWait(Describe(checker, failure));
                await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false);
            }
            if (hasFailed)
                Report(checker);
        }
        foreach (var checker in DrainingCheckers)
            if (checker.Record(await checker.CheckAsync(stop).ConfigureAwait(false), isFirst: true))
                Report(checker);
    }

    /// <summary>
    /// Requests or cancels this node's drain according to its checkers. A checker's drain is also cancelled if no other
    /// node can host rooms. An operator's drain request is never changed.
    /// </summary>
    public async Task UpdateDrainAsync(MembershipAgent membership, Drains drains, CancellationToken stop)
    {
        var shouldDrain =
            DrainingCheckers.Any(c => c.Failure is not null)
            && membership.Snapshot.HasOtherRoomHost(membership.Self.Id);
        var drainDeadline = membership.Snapshot.Find(membership.Self.Id)?.DrainBy;

        // A drain that a checker has requested is stored with the special deadline CheckerDeadline, which distinguishes
        // it from an operator's drain.
        var needsChange = shouldDrain ? drainDeadline is null : drainDeadline == Drains.CheckerDeadline;
        if (needsChange)
            await drains.RequestAsync(node, shouldDrain ? Drains.CheckerDeadline : null, stop).ConfigureAwait(false);
    }

    public Task RunAsync(MembershipAgent membership, Drains drains, Action<string> leave, CancellationToken stop) =>
        Task.WhenAll([
            .. checkers.Select(checker => WatchAsync(checker, leave, stop)),
            KeepDrainUpdatedAsync(membership, drains, stop),
        ]);

    private async Task WatchAsync(Checker checker, Action<string> leave, CancellationToken stop)
    {
        for (; ; await Task.Delay(checker.Options.Every, stop).ConfigureAwait(false))
        {
            var failure = await checker.CheckAsync(stop).ConfigureAwait(false);
            if (stop.IsCancellationRequested || !checker.Record(failure))
                continue;
            Report(checker);
            if (failure is not null && checker.Options.Does == CheckerDeed.Leave)
                leave(Describe(checker, failure));
        }
    }

    private async Task KeepDrainUpdatedAsync(MembershipAgent membership, Drains drains, CancellationToken stop)
    {
        for (; DrainingCheckers.Any(); await Task.Delay(s_drainUpdateInterval, stop).ConfigureAwait(false))
            await UpdateDrainAsync(membership, drains, stop).ConfigureAwait(false);
    }

    private void Report(Checker checker) =>
        events.Report(ClusterEvent.New(ClusterEvent.Checker, node, Describe(checker, checker.Failure)));

    private string Describe(Checker checker, string? failure) =>
        $"The checker {checker.Name} on {node} {(failure is null ? "passes again" : $"fails: {failure}")}";
}
