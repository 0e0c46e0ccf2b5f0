using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>The controller of one feed handler. It keeps a <see cref="FeedRun"/> going, and reports on it.</summary>
internal sealed class FeedPump(
    FeedSetup setup,
    RoomJournal journal,
    TaskRunner tasks,
    IServiceProvider services,
    ILogger log
) : IController
{
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_touchEvery = TimeSpan.FromHours(1);

    private readonly FeedDelivery _delivery = new(setup, journal, services, log);
    private long? _touchedAt;
    private volatile bool _isRunning;

    /// <summary>The last run that has made a step. It stays while the next ones fail.</summary>
    private volatile FeedRun? _run;

    /// <summary>When the last step succeeded, in ticks.</summary>
    private long _steppedAt;

    /// <summary>The age of the oldest event that is not handled, in seconds; null while it runs on another node.</summary>
    public double? Lag
    {
        get
        {
            if (!_isRunning)
                return null;
            var now = DateTime.UtcNow.Ticks;
            if (_run?.BehindSince is > 0 and var written)
                return Math.Max(0, TimeSpan.FromTicks(now - written).TotalSeconds);

            // While it cannot read, an event may have waited since its last step.
            var unread = TimeSpan.FromTicks(now - Volatile.Read(ref _steppedAt));
            return unread > s_restartPause ? unread.TotalSeconds : 0;
        }
    }

    private long Losses => journal.Losses;

    public string? Warning => _isRunning && _run is { } run ? WarningOf(run.Backlog) : null;

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        _run = null;
        Volatile.Write(ref _steppedAt, DateTime.UtcNow.Ticks);
        _isRunning = true;
        var follower = new Follower(this, new StoreLine(journal.Store), term);
        var task = new BackgroundTask(
            $"feed-{setup.Name}",
            "All events of a feed handler wait",
            s_restartPause,
            follower.StepAsync
        )
        {
            FirstAfter = TimeSpan.Zero,
            RetryMax = s_restartPause,
        };
        try
        {
            await tasks.RunAsync(task, stop).ConfigureAwait(false);
        }
        finally
        {
            _isRunning = false;

            // A controller must end at once, which a call to the database may not.
            _ = Task.Run(follower.EndAsync, CancellationToken.None);
        }
    }

    private string? WarningOf(FeedBacklog backlog)
    {
        var isPausedLong = _delivery.Pause > RestartPause.Longest;
        var oldest = backlog
            .Heads()
            .Select(turn => turn.Stuck)
            .OfType<StuckEvent>()
            .FirstOrDefault(stuck => stuck.IsLasting || isPausedLong);
        var others =
            isPausedLong ? " All other rooms wait too, for the receiver's Retry-After."
            : backlog.IsFull ? $" All other rooms wait too, because {FeedBacklog.RoomsMax} rooms are behind."
            : "";
        return oldest is null ? null : oldest.Warning(setup.Name) + others;
    }

    private FeedRun NewRun(StoreLine line, ControllerTerm term, CancellationToken stop) =>
        new(setup, line, _delivery, term, stop);

    private async Task TouchIfDueAsync(StoreLine line)
    {
        if (_touchedAt is { } last && Stopwatch.GetElapsedTime(last) < s_touchEvery)
            return;
        await new FeedCursor(line, setup.Name).TouchAsync().ConfigureAwait(false);
        _touchedAt = Stopwatch.GetTimestamp();
    }

    /// <summary>
    /// The steps of one term. After a failure, and when the database has lost commits, it reads the stored progress again.
    /// </summary>
    private sealed class Follower(FeedPump pump, StoreLine line, ControllerTerm term)
    {
        private Task _step = Task.CompletedTask;
        private FeedRun? _run;
        private long _losses;

        public Task<NextStep> StepAsync(CancellationToken stop)
        {
            var step = FollowAsync(stop);
            _step = step;
            return step;
        }

        public async Task EndAsync()
        {
            await _step.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The term is over, and the next one repeats it.
            await EndRunAsync().ConfigureAwait(false);
            await line.DisposeAsync().ConfigureAwait(false);
        }

        private async Task<NextStep> FollowAsync(CancellationToken stop)
        {
            try
            {
                if (_losses != pump.Losses)
                    await EndRunAsync().ConfigureAwait(false);
                if (_run is null)
                {
                    _losses = pump.Losses;
                    _run = pump.NewRun(line, term, stop);
                    await _run.LoadAsync().ConfigureAwait(false);
                }

                await pump.TouchIfDueAsync(line).ConfigureAwait(false);
                var pause = await _run.StepAsync().ConfigureAwait(false);
                stop.ThrowIfCancellationRequested();
                pump._run = _run;
                Volatile.Write(ref pump._steppedAt, DateTime.UtcNow.Ticks);
                return NextStep.After(pause);
            }
            catch (Exception cause)
            {
                await EndRunAsync().ConfigureAwait(false);
                if (cause is FeedOutdatedException)
                    return NextStep.After(TimeSpan.Zero);
                throw;
            }
        }

        private async Task EndRunAsync()
        {
            var run = _run;
            _run = null;
            if (run is not null)
                await run.DisposeAsync().ConfigureAwait(false);
        }
    }
}
