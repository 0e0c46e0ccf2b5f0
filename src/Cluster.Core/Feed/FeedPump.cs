using System.Diagnostics;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>A feed handler as the application or the settings have given it.</summary>
/// <param name="Name">The key of its cursor.</param>
/// <param name="Options">Without faults.</param>
/// <param name="Make">Creates the handler from the services of one event.</param>
internal sealed record FeedSetup(string Name, FeedOptions Options, Func<IServiceProvider, IFeedHandler> Make)
{
    /// <summary>Events for which it returns false are passed over; null takes all.</summary>
    public Func<FeedEvent, bool>? Wants { get; init; }

    /// <summary>How old an event must be before it is delivered.</summary>
    public TimeSpan Delay { get; init; }
}

/// <summary>The controller of one feed handler: reads the journal, delivers, and moves the cursor.</summary>
internal sealed class FeedPump(FeedSetup setup, StoreAddress store, RoomJournal journal, IServiceProvider services, ILogger log) : IController
{
    private const int AbandonedCallsMax = 100;
    private const int FailuresBeforeWarning = 3;
    private static readonly TimeSpan s_busyPause = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan s_idlePause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_saveEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_touchEvery = TimeSpan.FromHours(1);

    private readonly ApplicationCalls _calls = new(services, setup.Options.Timeout, setup.Options.Concurrency + AbandonedCallsMax);
    private long _behindSince;
    private long? _touchedAt;
    private volatile bool _isRunning;
    private volatile string? _warning;

    /// <summary>The age of the oldest event that is not handled, in seconds; null while it runs on another node.</summary>
    public double? Lag => !_isRunning ? null
        : Volatile.Read(ref _behindSince) is > 0 and var since ? Math.Max(0, TimeSpan.FromTicks(DateTime.UtcNow.Ticks - since).TotalSeconds)
        : 0;

    public string? Warning => _isRunning ? _warning : null;

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        _isRunning = true;
        try
        {
            // A controller must end at once, which a call to the database may not.
            await Task.Run(() => KeepFollowingAsync(term, stop), stop).WaitAsync(stop).ConfigureAwait(false);
        }
        finally
        {
            _isRunning = false;
        }
    }

    private async Task KeepFollowingAsync(ControllerTerm term, CancellationToken stop)
    {
        await using var line = new StoreLine(store);
        var cursor = new FeedCursor(line, setup.Name);
        while (true)
        {
            try
            {
                await FollowAsync(cursor, term, stop).ConfigureAwait(false);
            }
            catch (Exception cause) when (!stop.IsCancellationRequested && cause is not OperationCanceledException)
            {
                Interlocked.CompareExchange(ref _behindSince, DateTime.UtcNow.Ticks, 0);
                // The node itself reports that the database is unavailable.
                if (cause is not StoreUnavailableException && !StoreErrors.IsOfTheStore(cause)) Report(cause, FailuresBeforeWarning);
                await Task.Delay(s_saveEvery, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns when the stored cursor must be read again.</summary>
    private async Task FollowAsync(FeedCursor cursor, ControllerTerm term, CancellationToken stop)
    {
        var losses = journal.Losses;
        var reader = new FeedReader(store);
        var position = await cursor.LoadAsync().ConfigureAwait(false);
        for (var emptyReads = 0L; losses == journal.Losses;)
        {
            var began = Stopwatch.GetTimestamp();
            await TouchIfDueAsync(cursor).ConfigureAwait(false);
            var rows = await reader.ReadAsync(position).ConfigureAwait(false);
            if (rows.Count > 0)
            {
                if (!await DeliverAllAsync(rows, position, cursor, term, stop).ConfigureAwait(false)) return;
                position = rows[^1].Position;
            }
            Volatile.Write(ref _behindSince, rows.Count == FeedReader.RowsMax ? rows[^1].Created : reader.HeldBackSince);
            _warning = null;
            emptyReads = rows.Count > 0 || reader.HeldBackSince > 0 ? 0 : emptyReads + 1;
            var pause = (emptyReads > 100 ? s_idlePause : s_busyPause) - Stopwatch.GetElapsedTime(began);
            await Task.Delay(rows.Count == FeedReader.RowsMax || pause < TimeSpan.Zero ? TimeSpan.Zero : pause, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Moves the cursor once a second and at the end; false if it was not where it should be.</summary>
    private async Task<bool> DeliverAllAsync(List<FeedRow> rows, long position, FeedCursor cursor, ControllerTerm term, CancellationToken stop)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var cancel = ending.Token;
        var batch = new FeedBatch(rows);
        var running = batch.RunAsync(setup.Options.Concurrency, row => DeliverAsync(row, term, cancel));
        try
        {
            for (var saved = 0; saved < rows.Count;)
            {
                Volatile.Write(ref _behindSince, rows[saved].Created);
                await running.WaitAsync(s_saveEvery, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stop.ThrowIfCancellationRequested();
                if (running.IsCompleted) await running.ConfigureAwait(false);
                await TouchIfDueAsync(cursor).ConfigureAwait(false);
                if (batch.Done is var done && done == saved) continue;
                if (!await cursor.TryMoveAsync(position, rows[done - 1]).ConfigureAwait(false)) return false;
                position = rows[done - 1].Position;
                saved = done;
            }
            return true;
        }
        finally
        {
            await ending.CancelAsync().ConfigureAwait(false);
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task DeliverAsync(FeedRow row, ControllerTerm term, CancellationToken cancel)
    {
        RestartPause? pauses = null;
        for (var failures = 1; ; failures++)
        {
            cancel.ThrowIfCancellationRequested();
            if (term.IsOver) await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(false);
            try
            {
                await AttemptAsync(row, cancel).ConfigureAwait(false);
                return;
            }
            catch (Exception cause) when (!cancel.IsCancellationRequested)
            {
                Report(cause, failures);
                pauses ??= new RestartPause(TimeSpan.FromMilliseconds(250));
                await Task.Delay(pauses.After(TimeSpan.Zero), cancel).ConfigureAwait(false);
            }
        }
    }

    private async Task AttemptAsync(FeedRow row, CancellationToken cancel)
    {
        var item = row.Item!;
        if (item.Event is EditedEvent edit)
            item = item with { Event = edit.WithContentOf((await journal.FindAsync(row.Room!, edit.Of).ConfigureAwait(false))?.Event, item.Seq) };
        var happened = FeedEvent.Of(row.Room!, item);
        if (setup.Wants?.Invoke(happened) == false) return;
        if (setup.Delay > TimeSpan.Zero && happened.Entry.At + setup.Delay - DateTimeOffset.UtcNow is { Ticks: > 0 } early)
        {
            await Task.Delay(early < setup.Delay ? early : setup.Delay, cancel).ConfigureAwait(false); // The room's node may have a fast clock.
            if (await journal.FindAsync(row.Room!, item.Seq).ConfigureAwait(false) is { } current) happened = FeedEvent.Of(row.Room!, current.ToItem(item.Seq));
            if (setup.Wants?.Invoke(happened) == false) return;
        }
        await _calls.RunAsync(
            async (scope, limit) =>
            {
                await setup.Make(scope).HandleAsync(happened, limit).ConfigureAwait(false);
                return true;
            },
            cancel).ConfigureAwait(false);
    }

    private async Task TouchIfDueAsync(FeedCursor cursor)
    {
        if (_touchedAt is { } last && Stopwatch.GetElapsedTime(last) < s_touchEvery) return;
        await cursor.TouchAsync().ConfigureAwait(false);
        _touchedAt = Stopwatch.GetTimestamp();
    }

    private void Report(Exception cause, int failures)
    {
        if (_calls.IsTimeToReport()) log.FeedFailed(cause, setup.Name);
        if (failures >= FailuresBeforeWarning) _warning = $"Feed handler {setup.Name} keeps failing, and later events wait for it. The log has the cause.";
    }
}

internal static partial class FeedLog
{
    [LoggerMessage(2310, LogLevel.Warning, "Feed handler {Name} failed, and gets the same event again. Further failures are logged every 10 s.")]
    public static partial void FeedFailed(this ILogger log, Exception cause, string name);
}
