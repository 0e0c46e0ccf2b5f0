using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>The controller of one feed handler. It keeps a <see cref="FeedRun"/> going, and reports on it.</summary>
internal sealed class FeedPump(FeedSetup setup, StoreAddress store, RoomJournal journal, IServiceProvider services, ILogger log) : IController
{
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_touchEvery = TimeSpan.FromHours(1);

    private readonly FeedDelivery _delivery = new(setup, journal, services, log);
    private long? _touchedAt;
    private volatile bool _isRunning;

    /// <summary>The last run that has made a step. It stays while the next ones fail.</summary>
    private volatile FeedRun? _run;

    private volatile Outage? _outage;

    /// <summary>The age of the oldest event that is not handled, in seconds; null while it runs on another node.</summary>
    public double? Lag
    {
        get
        {
            if (!_isRunning) return null;
            var since = _run?.BehindSince is > 0 and var written ? written : _outage?.Since;
            return Math.Max(0, TimeSpan.FromTicks(DateTime.UtcNow.Ticks - since ?? 0).TotalSeconds);
        }
    }

    public string? Warning => !_isRunning ? null : _outage?.Warning ?? (_run is { } run ? WarningOf(run.Backlog) : null);

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        _run = null;
        _outage = null;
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

    private string? WarningOf(FeedBacklog backlog)
    {
        var isPausedLong = _delivery.Pause > RestartPause.Longest;
        var oldest = backlog.Heads().Select(turn => turn.Stuck).OfType<StuckEvent>()
            .FirstOrDefault(stuck => stuck.IsLasting || isPausedLong);
        var others = isPausedLong ? " All other rooms wait too, for the receiver's Retry-After."
            : backlog.IsFull ? $" All other rooms wait too, because {FeedBacklog.RoomsMax} rooms are behind."
            : "";
        return oldest is null ? null : oldest.Warning(setup.Name) + others;
    }

    private async Task KeepFollowingAsync(ControllerTerm term, CancellationToken stop)
    {
        await using var line = new StoreLine(store);
        while (true)
        {
            try
            {
                await FollowAsync(line, term, stop).ConfigureAwait(false);
            }
            catch (FeedOutdatedException)
            {
                stop.ThrowIfCancellationRequested();
            }
            catch (Exception cause) when (!stop.IsCancellationRequested && cause is not OperationCanceledException)
            {
                // The node itself reports that the database is unavailable.
                var isOwn = cause is not StoreUnavailableException && !StoreErrors.IsOfTheStore(cause);
                if (isOwn) _delivery.Report(cause);
                var warning = $"Feed handler {setup.Name} cannot follow the journal, and all events wait. The log has the cause.";
                _outage = new Outage(_outage?.Since ?? DateTime.UtcNow.Ticks, isOwn ? warning : null);
                await Task.Delay(s_restartPause, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns when the stored progress must be read again.</summary>
    private async Task FollowAsync(StoreLine line, ControllerTerm term, CancellationToken stop)
    {
        var losses = journal.Losses;
        await using var run = new FeedRun(setup, line, _delivery, term, stop);
        await run.LoadAsync().ConfigureAwait(false);
        while (losses == journal.Losses)
        {
            await TouchIfDueAsync(line).ConfigureAwait(false);
            var pause = await run.StepAsync().ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();
            _run = run;
            _outage = null;
            await Task.Delay(pause, stop).ConfigureAwait(false);
        }
    }

    private async Task TouchIfDueAsync(StoreLine line)
    {
        if (_touchedAt is { } last && Stopwatch.GetElapsedTime(last) < s_touchEvery) return;
        await new FeedCursor(line, setup.Name).TouchAsync().ConfigureAwait(false);
        _touchedAt = Stopwatch.GetTimestamp();
    }

    /// <param name="Since">When the runs began to fail, in ticks.</param>
    /// <param name="Warning">Null if the database is unavailable.</param>
    private sealed record Outage(long Since, string? Warning);
}
