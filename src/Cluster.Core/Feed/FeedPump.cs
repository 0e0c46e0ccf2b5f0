using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>The controller of one feed handler: reads the journal, delivers, and moves the cursor.</summary>
internal sealed class FeedPump(FeedSetup setup, StoreAddress store, RoomJournal journal, IServiceProvider services, ILogger log) : IController
{
    private static readonly TimeSpan s_busyPause = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan s_idlePause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_saveEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_touchEvery = TimeSpan.FromHours(1);

    private readonly FeedDelivery _delivery = new(setup, journal, services, log);
    private long _behindSince;
    private long? _touchedAt;
    private volatile bool _isRunning;

    /// <summary>The age of the oldest event that is not handled, in seconds; null while it runs on another node.</summary>
    public double? Lag => !_isRunning ? null
        : Volatile.Read(ref _behindSince) is > 0 and var since ? Math.Max(0, TimeSpan.FromTicks(DateTime.UtcNow.Ticks - since).TotalSeconds)
        : 0;

    public string? Warning => _isRunning ? _delivery.Warning : null;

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
                if (cause is not StoreUnavailableException && !StoreErrors.IsOfTheStore(cause)) _delivery.Report(cause, isLasting: true);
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
            _delivery.Warning = null;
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
        var readAt = Stopwatch.GetTimestamp();
        var running = batch.RunAsync(setup.Options.Concurrency, row => _delivery.DeliverAsync(row, readAt, term, cancel));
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

    private async Task TouchIfDueAsync(FeedCursor cursor)
    {
        if (_touchedAt is { } last && Stopwatch.GetElapsedTime(last) < s_touchEvery) return;
        await cursor.TouchAsync().ConfigureAwait(false);
        _touchedAt = Stopwatch.GetTimestamp();
    }
}
