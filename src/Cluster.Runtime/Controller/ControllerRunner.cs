using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Controller;

/// <summary>
/// Runs one controller on this node. It carries out the steps that <see cref="ControllerRule"/> decides: it takes,
/// renews and releases the controller's row, and starts and stops its work.
/// </summary>
/// <remarks>Not thread-safe. A term is one run of the controller on one node.</remarks>
internal sealed class ControllerRunner(
    ControllerSetup setup,
    ControllerTimes times,
    ControllerStore store,
    Incarnation self,
    IServiceScopeFactory scopes,
    Action wake,
    Action<string> endProcess,
    ILogger log
)
{
    private readonly ControllerTracker _tracker = new(setup.Plan, times);
    private readonly RestartPause _restartPause = new(TimeSpan.FromSeconds(0.5));
    private ControllerWork? _work;
    private TimeSpan _renewedAt;
    private TimeSpan _heldSince;
    private TimeSpan _stopRequestedAt;
    private TimeSpan? _restartAt;
    private bool _hadNoHost;

    public ControllerPlan Plan => setup.Plan;

    /// <inheritdoc cref="ControllerSetup.IsUnfit" />
    public bool IsUnfit => setup.IsUnfit?.Invoke() == true;

    /// <summary>Called with the fencing token and the reason when this incarnation takes over the controller.</summary>
    public Action<long, string>? OnTakeover { get; init; }

    /// <summary>Whether this node has no term of the controller.</summary>
    public bool IsIdle => _work is null;

    private TimeSpan Now => times.Clock.GetElapsedTime(0);

    /// <summary>Takes one step. Returns true if the next should follow immediately.</summary>
    /// <exception cref="StoreUnavailableException">
    /// The database did not reply. The next read of the row shows whether the step took effect.
    /// </exception>
    public async Task<bool> StepAsync(
        ControllerRow row,
        MembershipSnapshot snapshot,
        bool mayHost,
        bool isGracefulStop = false
    )
    {
        var now = Now;
        _tracker.Observe(row, snapshot, store.Timeline, now);
        if (_work?.Ended.IsCompleted == true && (row.IncarnationId, row.Token) != (self.Id, _work.Term.Token))
            _work = null;
        SuperviseWork(now);
        var observed = _tracker.GetObservation(self.Id, mayHost, DescribeOwnTerm(now), now) with
        {
            WaitsForItsNode = Plan.WaitsForItsNode(row, snapshot),
            IsFailbackAllowed = snapshot.Live.Options.Failover.AllowsFailbackAt(
                TimeOnly.FromTimeSpan(times.Clock.GetLocalNow().TimeOfDay)
            ),
        };
        WarnIfNoHost(observed);
        switch (ControllerRule.Next(observed, Plan.EffectiveMode(snapshot), times))
        {
            case ControllerStep.Take:
                return await TakeAsync(row, snapshot).ConfigureAwait(false);
            case ControllerStep.Renew:
                await RenewAsync(row).ConfigureAwait(false);
                return false;
            case ControllerStep.Stop:
                _stopRequestedAt = now;
                _work!.Stop();
                return false; // The end of the work wakes the host's loop.
            case ControllerStep.Lose:
                if (!_work!.Term.IsOver)
                    log.TermLost(Plan.Name, _work.Term.Token);
                _work.Lose();
                return false;
            case ControllerStep.Release:
                // A row that keeps this node's name stays reserved for this node.
                var keepsName =
                    !mayHost && !IsUnfit && (isGracefulStop ? Plan.WaitsAfterStop(snapshot) : observed.WaitsForItsNode);
                await store.ReleaseAsync(row, keepsName).ConfigureAwait(false);
                _work = null;
                return true;
            case ControllerStep.Prefer:
                return await store
                    .RequestMoveAsync(
                        row,
                        ControllerRule.FindPreferredHost(observed, Plan.EffectiveMode(snapshot), times)!.Name
                    )
                    .ConfigureAwait(false);
            case ControllerStep.Stay:
                return await store.RequestMoveAsync(row, "").ConfigureAwait(false);
            default:
                return false;
        }
    }

    /// <summary>Asks the work to stop. Returns true if it has ended, or if there is none.</summary>
    public bool Stop()
    {
        _work?.Stop();
        return _work?.Ended.IsCompleted != false;
    }

    /// <summary>Ends the term at once, and waits until the work has ended.</summary>
    public async Task EndAsync()
    {
        if (_work is not { } work)
            return;
        work.Lose();
        await work.Ended.ConfigureAwait(false);
    }

    private OwnTerm? DescribeOwnTerm(TimeSpan now) =>
        _work is { } work
            ? new OwnTerm(
                work.Term.Token,
                HasEnded: work.Ended.IsCompleted,
                IsStopRequested: work.IsStopRequested,
                MayRestart: _restartAt is not { } at || now >= at,
                SinceRenewal: now - _renewedAt,
                HeldFor: now - _heldSince
            )
            : null;

    /// <summary>
    /// Warns about work that does not stop, and schedules the restart of work that has ended by itself.
    /// </summary>
    private void SuperviseWork(TimeSpan now)
    {
        if (_work is not { } work)
            return;
        if (!work.Ended.IsCompleted)
        {
            if (!work.IsStopRequested || now - _stopRequestedAt < times.SwitchTimeout)
                return;
            log.ControllerNotStopping(Plan.Name, times.SwitchTimeout.TotalSeconds);
            _stopRequestedAt = now;
        }
        else if (!work.IsStopRequested && _restartAt is null)
        {
            var pause = _restartPause.After(work.RanFor);
            _restartAt = now + pause;
            if (work.Ended.Result is { } cause)
                log.ControllerFailed(cause, Plan.Name, pause);
            else
                log.EndedByItself(Plan.Name, pause);
        }
    }

    private void WarnIfNoHost(ControllerObservation observed)
    {
        var hasNoHost = observed.Succession.IsEmpty && observed.FreeFor >= times.NoHostWarningAfter;
        if (hasNoHost && !_hadNoHost)
            log.NoEligibleHost(
                Plan.Name,
                Plan.Hosts.IsEmpty ? "all nodes that have it" : string.Join(", ", Plan.Hosts)
            );
        _hadNoHost = hasNoHost;
    }

    private async Task<bool> TakeAsync(ControllerRow row, MembershipSnapshot snapshot)
    {
        // The term's duration counts from before the database call. Other nodes count from when they read the changed
        // row, which is later, so the term expires here before they consider the row free.
        var requestedAt = Now;
        var token = row.NextToken(store.Timeline);
        if (!await store.TakeAsync(row, self.Name, self.Id).ConfigureAwait(false))
            return false;
        if (row.IncarnationId != self.Id)
        {
            _heldSince = requestedAt;
            OnTakeover?.Invoke(token, Plan.DescribeTakeover(snapshot.Find(self.Id) ?? self, row, snapshot));
        }
        _renewedAt = requestedAt;
        _restartAt = null;
        log.TermStarted(Plan.Name, token);
        var whenOutlived = setup.MayOutliveTerm ? _ => log.TermOutlived(Plan.Name, token) : endProcess;
        _work = new ControllerWork(Plan.Name, token, requestedAt, times, RunAsync, whenOutlived);
        _ = WakeWhenEndedAsync(_work);
        return true;
    }

    private async Task RenewAsync(ControllerRow row)
    {
        var requestedAt = Now;
        if (await store.RenewAsync(Plan.Name, row.Token, self.Id).ConfigureAwait(false))
        {
            _renewedAt = requestedAt;
            _work!.Extend(requestedAt);
        }
        else
        {
            if (!_work!.Term.IsOver)
                log.TermLost(Plan.Name, row.Token);
            _work.Lose(); // This incarnation is down, or another one holds the row.
        }
    }

    private async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        await using var scope = scopes.CreateAsyncScope();
        await setup.Create(scope.ServiceProvider).RunAsync(term, stop).ConfigureAwait(false);
    }

    private async Task WakeWhenEndedAsync(ControllerWork work)
    {
        await work.Ended.ConfigureAwait(false);
        log.TermEnded(Plan.Name, work.Term.Token);
        wake();
    }
}
