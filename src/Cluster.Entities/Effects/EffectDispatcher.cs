using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Effects;

/// <summary>
/// Delivers the first row of each lane that is woken. It keeps no effect in memory: each attempt begins by reading the
/// lane, so the database alone decides the order. Thread-safe.
/// </summary>
/// <remarks>
/// A failed effect is retried for ever, with pauses that grow to a minute. It holds up its lane, including the outcomes
/// that travel in the same direction. After a restore, the backup's waiting effects continue, so a job that ran after
/// the backup was made runs again.
/// </remarks>
internal sealed class EffectDispatcher
{
    /// <summary>This many transient failures in a row, as while the receiver moves, count as one attempt.</summary>
    private const int TriesPerAttempt = 3;

    private const int CauseCharactersMax = 400;

    private static readonly TimeSpan s_tryAgainAfter = TimeSpan.FromMilliseconds(50);

    private readonly JournalStore _journal;
    private readonly EffectTable _table;
    private readonly EffectRows _rows;
    private readonly EffectPlacement _placement;
    private readonly EffectHandover _handover;
    private readonly EffectLog _log;

    /// <summary>A queue for each kind of receiver, so that a kind without hosts does not hold up the others.</summary>
    private readonly Dictionary<string, LaneQueue> _queues;
    private readonly LaneQueue _otherLanes;
    private string _sweptTo = "";
    private Exception? _databaseFailure;
    private volatile bool _isStopped;

    public EffectDispatcher(JournalStore journal, EffectPlacement placement, EffectHandover handover, EffectLog log)
    {
        _journal = journal;
        _table = new EffectTable(journal.Address);
        _rows = new EffectRows(journal.Address);
        Dropped = new DroppedEffects(journal.Address);
        _placement = placement;
        _handover = handover;
        _log = log;
        _queues = placement.Groups.ToDictionary(group => group, _ => new LaneQueue(StepAsync));
        _otherLanes = new LaneQueue(StepAsync);
    }

    /// <summary>The warning about the oldest stuck effect. It is public, so it names only kinds.</summary>
    public string? Warning { get; private set; }

    public DroppedEffects Dropped { get; }

    public void Wake(string lane) =>
        _queues.GetValueOrDefault(EffectAddress.GroupOf(EffectAddress.ReceiverIn(lane)), _otherLanes).Wake(lane);

    public void Stop() => _isStopped = true;

    /// <summary>Wakes the lanes whose first row was left over by a crash, or is due for another attempt.</summary>
    public async Task<NextStep> SweepAsync()
    {
        var lanes = await _rows.LanesAfterAsync(_sweptTo).ConfigureAwait(false);
        foreach (var (lane, receiver, isDue) in lanes)
        {
            if (isDue && _placement.SweepsFor(receiver))
                Wake(lane);
        }

        await Dropped.RefreshAsync(_rows.Reader).ConfigureAwait(false);
        if (_sweptTo.Length == 0)
            Warning = lanes.Count == 0 ? null : await ReadWarningAsync().ConfigureAwait(false);
        _sweptTo = lanes.Count == EffectRows.LanesPerSweep ? lanes[^1].Lane : "";
        if (Interlocked.Exchange(ref _databaseFailure, null) is { } failure && !StoreErrors.IsOutage(failure))
            throw CallFailedException.OfStore(failure);
        return NextStep.SoonIf(_sweptTo.Length > 0);
    }

    private static bool IsTransient(Exception cause) =>
        cause is CallFailedException { IsRetryable: true } or JobException || StoreErrors.IsOutage(cause);

    private static TimeSpan PauseAfter(int earlierAttempts, bool isTransient) =>
        new Backoff(TimeSpan.FromSeconds(0.5), TimeSpan.FromSeconds(isTransient ? 4 : 60)).After(earlierAttempts);

    private async Task<string?> ReadWarningAsync() =>
        await _rows.OldestStuckAsync().ConfigureAwait(false) is [var (id, sender, receiver)]
            ? $"Effect {id} ({DroppedEffects.RouteOf(sender, receiver)}) is stuck. "
                + "Only the later effects and outcomes from that one sender to that one receiver wait. "
                + "'actorcluster effects' shows all stuck effects with their causes, and can retry or skip them."
            : null;

    private async Task<bool> StepAsync(string lane)
    {
        try
        {
            return await DeliverFirstAsync(lane).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            // The row stays, so the sweep retries it. If that fails alike, the sweep's task reports it.
            _databaseFailure = cause;
            return false;
        }
    }

    /// <summary>Returns whether the lane's next row can follow now.</summary>
    private async Task<bool> DeliverFirstAsync(string lane)
    {
        for (var tries = 1; !_isStopped; await Task.Delay(s_tryAgainAfter * tries++).ConfigureAwait(false))
        {
            if (await _rows.HeadAsync(lane).ConfigureAwait(false) is not { } effect)
                return false;
            try
            {
                if (!_placement.DeliversNow(effect))
                    return false;
                return await DeliverAsync(effect).ConfigureAwait(false) && effect.HasMore;
            }
            catch (Exception cause)
            {
                if (_isStopped || (IsTransient(cause) && tries < TriesPerAttempt && effect.Attempts == 0))
                    continue;
                var text = OneLine.Sanitize(Causes.MessageOf(cause), CauseCharactersMax);
                _log.Failed(effect, text, cause.InnerException);
                await WriteAsync(_rows.Postpone(effect, text, PauseAfter(effect.Attempts, IsTransient(cause))))
                    .ConfigureAwait(false);
                return false;
            }
        }

        return false;
    }

    /// <summary>Returns false if the effect waits for its room.</summary>
    private async Task<bool> DeliverAsync(WaitingEffect effect)
    {
        // The lane runs in the context of whoever woke it, which must not become the effect's parent.
        Activity.Current = null;
        using var span = Spans.HasListeners ? StartSpan(effect) : null;
        if (await _handover.AttemptAsync(effect).ConfigureAwait(false) is not { } outcome)
            return true;
        if (ReferenceEquals(outcome, IRoomEffects.Pending))
        {
            await WriteAsync(_rows.AwaitRoom(effect)).ConfigureAwait(false);
            return false;
        }

        var claim = effect.Claim;
        await WriteAsync(_table.Settle(claim, outcome)).ConfigureAwait(false);
        if (claim.WantsOutcome)
            Wake(EffectAddress.Reverse(claim.Lane));
        else if (outcome.Rejection is { } reason)
            await DropAsync(effect, reason).ConfigureAwait(false);
        return true;
    }

    private static Activity? StartSpan(WaitingEffect effect) =>
        Spans.StartJob(
            "process",
            effect.OutcomeBytes is null ? "effect" : "outcome",
            effect.Place.Id,
            ActivityKind.Consumer,
            effect.Body.Trace ?? ""
        );

    private async Task DropAsync(WaitingEffect effect, string reason)
    {
        _log.Rejected(effect, reason);
        if (DroppedEffects.LostWorkOf(effect, reason) is not { } lost)
            return;
        _log.Dropped(lost);
        await WriteAsync(Dropped.Add(lost)).ConfigureAwait(false);
    }

    private Task WriteAsync(StoreStatement statement) =>
        _journal.WriteAsync(new StatementWork(statement, CancellationToken.None));
}
