using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>
/// The controller of one feed handler. It keeps a <see cref="FeedRun"/> going, and reports its lag and warnings.
/// </summary>
internal sealed class FeedController(
    FeedSetup setup,
    RoomJournal journal,
    TaskRunner tasks,
    IServiceProvider services,
    ILogger log
) : IController
{
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(1);

    /// <summary>How often the cursor is marked as still in use; see <see cref="FeedCursor.TouchAsync"/>.</summary>
    private static readonly TimeSpan s_touchInterval = TimeSpan.FromHours(1);

    private readonly FeedDelivery _delivery = new(setup, journal, services, log);
    private long? _touchedAt;
    private volatile bool _isRunning;

    /// <summary>The last run that completed a step. It is kept for reporting while later runs fail.</summary>
    private volatile FeedRun? _run;

    /// <summary>When the last step succeeded, as UTC <see cref="DateTime.Ticks"/>.</summary>
    private long _steppedAt;

    /// <summary>
    /// The age of the oldest unhandled event in seconds, or null while the handler does not run on this node.
    /// </summary>
    public double? Lag
    {
        get
        {
            if (!_isRunning)
                return null;
            var now = DateTime.UtcNow.Ticks;
            if (_run?.OldestUnhandledAt is > 0 and var written)
                return Math.Max(0, TimeSpan.FromTicks(now - written).TotalSeconds);

            // While the journal cannot be read, an event may have been waiting since the last step.
            var unread = TimeSpan.FromTicks(now - Volatile.Read(ref _steppedAt));
            return unread > s_restartPause ? unread.TotalSeconds : 0;
        }
    }

    /// <summary>A counter that increases whenever the database has lost commits, for example in a failover.</summary>
    private long CommitLosses => journal.Entities.RollbackCount;

    public string? Warning => _isRunning && _run is { } run ? WarningOf(run.Backlog) : null;

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        _run = null;
        Volatile.Write(ref _steppedAt, DateTime.UtcNow.Ticks);
        _isRunning = true;
        var runner = new TermRunner(this, new StoreConnection(journal.Store), term);
        var task = new BackgroundTask(
            $"{TaskNames.FeedPrefix}{setup.Name}",
            "No events are delivered to a feed handler",
            s_restartPause,
            runner.StepAsync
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

            // A controller must end immediately, but a database call may not, so the cleanup is not awaited.
            _ = Task.Run(runner.EndAsync, CancellationToken.None);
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
        if (oldest is null)
            return null;
        var warning = oldest.Warning(setup.Name);
        if (isPausedLong)
            return $"{warning} All other rooms wait too, for the receiver's Retry-After.";
        if (backlog.IsFull)
            return $"{warning} All other rooms wait too, because {FeedBacklog.RoomsMax} rooms have undelivered events.";
        return warning;
    }

    private FeedRun NewRun(StoreConnection connection, ControllerTerm term, CancellationToken stop) =>
        new(setup, connection, _delivery, term, stop);

    private async Task TouchIfDueAsync(StoreConnection connection)
    {
        if (_touchedAt is { } last && Stopwatch.GetElapsedTime(last) < s_touchInterval)
            return;
        await new FeedCursor(connection, setup.Name).TouchAsync().ConfigureAwait(false);
        _touchedAt = Stopwatch.GetTimestamp();
    }

    /// <summary>
    /// Runs the steps of one controller term. After a failure, or when the database has lost commits, it starts a new
    /// <see cref="FeedRun"/> from the stored progress.
    /// </summary>
    private sealed class TermRunner(FeedController controller, StoreConnection connection, ControllerTerm term)
    {
        private Task _step = Task.CompletedTask;
        private FeedRun? _run;
        private long _commitLosses;

        public Task<NextStep> StepAsync(CancellationToken stop)
        {
            var step = RunStepAsync(stop);
            _step = step;
            return step;
        }

        public async Task EndAsync()
        {
            // A failure is ignored, because the term is over and the next term repeats the step.
            await _step.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await EndRunAsync().ConfigureAwait(false);
            await connection.DisposeAsync().ConfigureAwait(false);
        }

        private async Task<NextStep> RunStepAsync(CancellationToken stop)
        {
            try
            {
                if (_commitLosses != controller.CommitLosses)
                    await EndRunAsync().ConfigureAwait(false);
                if (_run is null)
                {
                    _commitLosses = controller.CommitLosses;
                    _run = controller.NewRun(connection, term, stop);
                    await _run.LoadAsync().ConfigureAwait(false);
                }

                await controller.TouchIfDueAsync(connection).ConfigureAwait(false);
                var pause = await _run.StepAsync().ConfigureAwait(false);
                stop.ThrowIfCancellationRequested();
                controller._run = _run;
                Volatile.Write(ref controller._steppedAt, DateTime.UtcNow.Ticks);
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
