using System.Data.Common;
using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Background;

/// <summary>The successes and failures of one background task on this node. Thread-safe.</summary>
/// <remarks>
/// During a database outage the node's database heartbeat fails, and the node itself reports that. So a task's error
/// that looks like an outage, such as a timeout, is not logged at first. If the error persists while the heartbeat
/// works, the problem is this task's own, and it is logged.
/// </remarks>
internal sealed partial class TaskHealth(string name, string consequence, NodeState node, ILogger log)
{
    private static readonly TimeSpan s_logInterval = TimeSpan.FromMinutes(1);

    /// <summary>Once a step has run for this long, <see cref="Status"/> reports when it began.</summary>
    private static readonly TimeSpan s_longStep = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private DateTimeOffset? _succeededAt;
    private DateTimeOffset? _failedAt;
    private string? _error;
    private int _failures;
    private long _failingSince;
    private long? _loggedAt;
    private bool _shouldLogRecovery;
    private (long Since, DateTimeOffset At, TimeSpan Max)? _step;

    public string Name => name;

    /// <inheritdoc cref="BackgroundTask.ShouldRunHere" />
    public Func<bool> ShouldRunHere { get; init; } = static () => true;

    /// <summary>
    /// How long the task has been failing without a success, or how long its hanging step has run; zero while the task
    /// works.
    /// </summary>
    public TimeSpan FailingFor
    {
        get
        {
            lock (_lock)
            {
                if (_failures > 0)
                    return Stopwatch.GetElapsedTime(_failingSince);
                return IsHanging ? StepTime : TimeSpan.Zero;
            }
        }
    }

    /// <summary>The finding for the diagnostics; null unless the task keeps failing, or a step hangs.</summary>
    public Finding? Finding
    {
        get
        {
            lock (_lock)
            {
                if (!IsHanging && !IsPersistentFailure)
                    return null;
                var text = IsHanging
                    ? $"{consequence}, because the background task {name} hangs on {node.Name}: "
                        + $"a step began at {_step!.Value.At:u}."
                    : Description;
                return new Finding(Codes.TaskFails, IsFault: false, text) { Subject = name };
            }
        }
    }

    public BackgroundTaskStatus Status
    {
        get
        {
            lock (_lock)
            {
                return new BackgroundTaskStatus(name, node.Name)
                {
                    IsFailing = _failures > 0 || IsHanging,
                    RunningSince = StepTime > s_longStep || IsHanging ? _step?.At : null,
                    LastSuccess = _succeededAt,
                    LastErrorAt = _failedAt,
                    LastError = _error,
                };
            }
        }
    }

    private TimeSpan StepTime => _step is { } step ? Stopwatch.GetElapsedTime(step.Since) : TimeSpan.Zero;

    private bool IsHanging => StepTime > _step?.Max;

    private bool IsPersistentFailure =>
        _failures > 1 && Stopwatch.GetElapsedTime(_failingSince) >= node.Times.TaskFailureReportedAfter;

    private string Description => $"{consequence}, because the background task {name} fails on {node.Name}: {_error}";

    /// <summary>Records the start of a step.</summary>
    /// <param name="hangsAfter">The time after which the step counts as hanging.</param>
    public void Began(TimeSpan hangsAfter)
    {
        lock (_lock)
            _step = (Stopwatch.GetTimestamp(), node.Clock.GetUtcNow(), hangsAfter);
    }

    public void Succeeded()
    {
        lock (_lock)
        {
            _step = null;
            if (_shouldLogRecovery)
                Recovered(log, name);
            _shouldLogRecovery = false;
            _succeededAt = node.Clock.GetUtcNow();
            _failures = 0;
        }
    }

    /// <summary>Records a skipped step. The task does not run now, so its earlier failures no longer count.</summary>
    public void Skipped()
    {
        lock (_lock)
            _failures = 0;
    }

    /// <summary>Records a failed step, and returns how many steps in a row have failed.</summary>
    public int Failed(Exception cause)
    {
        lock (_lock)
        {
            _step = null;
            _failedAt = node.Clock.GetUtcNow();
            _error = OneLine.Sanitize(ReasonOf(cause));
            if (node.StoreError is not null)
                _failures = 0;
            if (_failures++ == 0)
                _failingSince = Stopwatch.GetTimestamp();
            var isTasksOwnFailure = IsPersistentFailure || (node.StoreError is null && !StoreErrors.IsOutage(cause));
            var mayLogAgain = _loggedAt is not { } last || Stopwatch.GetElapsedTime(last) >= s_logInterval;
            if (isTasksOwnFailure && mayLogAgain)
            {
                _loggedAt = Stopwatch.GetTimestamp();
                _shouldLogRecovery = true;
                Fails(log, cause, Description);
            }

            return _failures;
        }
    }

    /// <summary>
    /// Describes a failure without leaking data. Findings and the node's status can be read without signing in, and the
    /// message of an unexpected exception may quote what users wrote.
    /// </summary>
    private static string ReasonOf(Exception cause) =>
        StoreErrors.DriverErrorIn(cause) switch
        {
            DbException driver => $"{StoreErrors.Describe(driver)}.",
            _ when cause is IOException or UnauthorizedAccessException or TimeoutException =>
                $"{StoreErrors.DescribeWithCauses(cause).TrimEnd('.')}.",
            _ when cause.GetType().Namespace?.StartsWith(nameof(ActorCluster), StringComparison.Ordinal) == true =>
                cause.Message,
            _ => $"{cause.GetType().Name}. The node's log has the details.",
        };

    [LoggerMessage(
        1070,
        LogLevel.Warning,
        "{Failure} The task is retried, and further failures are logged once a minute."
    )]
    private static partial void Fails(ILogger log, Exception cause, string failure);

    [LoggerMessage(1071, LogLevel.Information, "The background task {Name} works again.")]
    private static partial void Recovered(ILogger log, string name);
}
