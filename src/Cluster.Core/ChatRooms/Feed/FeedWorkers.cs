using System.Diagnostics;
using ActorCluster.Controller;

namespace ActorCluster.Feed;

/// <summary>
/// Runs the worker tasks that deliver the events of a <see cref="FeedBacklog"/>. A worker runs for as long as it finds
/// an event that is due. Not thread-safe.
/// </summary>
internal sealed class FeedWorkers : IAsyncDisposable
{
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly List<Task> _workers = [];
    private readonly CancellationTokenSource _stopping;
    private readonly FeedSetup _setup;
    private readonly FeedDelivery _delivery;
    private readonly FeedReader _reader;
    private readonly ControllerTerm _term;
    private readonly FeedRowCache _rows;

    /// <summary>When the current step's <see cref="FeedPace.Share"/> ends, in ticks of <see cref="Now"/>.</summary>
    private long _shareEndsAt;

    public FeedWorkers(
        FeedSetup setup,
        FeedDelivery delivery,
        FeedReader reader,
        ControllerTerm term,
        CancellationToken stop
    )
    {
        _setup = setup;
        _delivery = delivery;
        _reader = reader;
        _term = term;
        _stopping = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Backlog = new FeedBacklog(setup.Options.Concurrency);
        _rows = new FeedRowCache(reader, count => Backlog.Upcoming(count, Now));
    }

    public FeedBacklog Backlog { get; }

    private TimeSpan Now => Stopwatch.GetElapsedTime(_startedAt);

    private bool MustGiveWay => Now.Ticks > Volatile.Read(ref _shareEndsAt) && _setup.GivesWay?.Invoke() == true;

    /// <summary>Adds the rooms that were waiting when an earlier run saved its progress.</summary>
    public async Task ResumeAsync(List<FeedRow> heads, long readTo, List<StuckEvent> stuck)
    {
        foreach (var head in heads)
        {
            var failure = stuck.Find(known => known.Position == head.Position);
            var turn = Backlog.Resume(head, DueAt(head) ?? TimeSpan.Zero, readTo, failure);
            if (failure is not null)
                await RefillAsync(turn).ConfigureAwait(false); // An operator may skip the event before it is retried.
        }
    }

    /// <summary>Adds the next rows of the journal.</summary>
    public async Task AddAsync(List<FeedRow> rows)
    {
        // This is asked after the rows were read, so whoever became reachable before one was written counts.
        if (_setup.ReachesNobody is { } reachesNobody && await reachesNobody().ConfigureAwait(false))
            return;
        _rows.Add(rows);
        foreach (var row in rows)
        {
            if (DueAt(row) is { } dueAt)
                Backlog.Add(row, dueAt);
        }
    }

    /// <summary>
    /// Starts workers for the turns that are due, and returns when all workers have ended or the time has passed.
    /// </summary>
    /// <exception cref="System.Data.Common.DbException">The database was unavailable to a worker.</exception>
    /// <exception cref="FeedOutdatedException">The database has lost an event.</exception>
    public async Task WorkAsync(TimeSpan timeout)
    {
        var cancel = _stopping.Token;
        _rows.DropStale();
        Volatile.Write(ref _shareEndsAt, (Now + new FeedPace(_setup.Delay).Share).Ticks);
        while (Take(cancel) is { } turn)
            _workers.Add(Task.Run(() => RunAsync(turn, cancel), CancellationToken.None));

        // Task.WhenAll is avoided, because each call would leave a continuation on a long-running worker.
        var until = Now + timeout;
        foreach (var worker in _workers)
        {
            if (until - Now is not { Ticks: > 0 } left)
                break;
            await worker.WaitAsync(left, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        foreach (var ended in _workers.FindAll(worker => worker.IsCompleted))
        {
            _workers.Remove(ended);
            await ended.ConfigureAwait(false);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_workers).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private FeedTurn? Take(CancellationToken cancel) =>
        cancel.IsCancellationRequested || _delivery.Pause > TimeSpan.Zero ? null : Backlog.Take(Now);

    private async Task RunAsync(FeedTurn first, CancellationToken cancel)
    {
        for (var turn = first; turn is not null; turn = MustGiveWay ? null : Take(cancel))
        {
            await RefillAsync(turn).ConfigureAwait(false);
            var row = await _rows.TakeAsync(turn.Slot).ConfigureAwait(false);

            // Another node may already run the handler, so deliver nothing more, and wait to be cancelled.
            if (_term.IsOver)
                await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(false);
            var attempt = turn.Skipped is { } skipped
                ? RetryAsync(turn, row, skipped.Task, cancel)
                : _delivery.AttemptAsync(turn, row, cancel);
            Backlog.Finish(turn, await attempt.ConfigureAwait(false), Now);
        }
    }

    /// <summary>Makes an attempt that is cancelled if an operator skips the event.</summary>
    private async Task<StuckEvent?> RetryAsync(FeedTurn turn, FeedRow row, Task skipped, CancellationToken cancel)
    {
        if (skipped.IsCompleted)
            return null;
        using var attemptCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var attempt = _delivery.AttemptAsync(turn, row, attemptCancellation.Token);
        if (await Task.WhenAny(attempt, skipped).ConfigureAwait(false) == attempt)
            return await attempt.ConfigureAwait(false);
        await attemptCancellation.CancelAsync().ConfigureAwait(false);
        await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return null;
    }

    private async ValueTask RefillAsync(FeedTurn turn)
    {
        while (Backlog.RefillFor(turn) is { } refill)
        {
            _stopping.Token.ThrowIfCancellationRequested();
            var rows = await _reader
                .ReadRoomAsync(refill.Lane.Room, refill.AfterSeq, refill.UpTo, refill.Count)
                .ConfigureAwait(false);
            _rows.Add(rows);
            Backlog.Refill(refill, rows, DueAt);
        }
    }

    /// <summary>
    /// Returns when a row is due for delivery, or null if the handler does not want it. A row that cannot be decoded
    /// might be wanted, so it is queued. Its delivery then fails, and operators see it as a stuck event.
    /// </summary>
    private TimeSpan? DueAt(FeedRow row)
    {
        if (row.Room is null)
            return null;
        var becomesMessage = _setup.WaitsForStreams && row.Item?.Event is ChatRooms.EditedEvent { EndsStream: true };
        if (row.Item is not null && !becomesMessage && _setup.Wants?.Invoke(FeedEvent.Of(row.Room, row.Item)) == false)
            return null;
        if (_setup.Delay <= TimeSpan.Zero)
            return TimeSpan.Zero;

        // Users who have moved here with the event are offline until they have reconnected.
        if (row.IsTransferred && _setup.NeedsPresence)
            return Now + _setup.Delay;
        var remaining = DateTimeOffset.FromUnixTimeMilliseconds(row.AtUnixMs) + _setup.Delay - DateTimeOffset.UtcNow;

        // The wait is capped, because the clock of the room's node may be ahead.
        return Now + (remaining < _setup.Delay ? remaining : _setup.Delay);
    }
}
