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
/// An <i>outage</i> is what the node reports anyway: its database heartbeat fails. An error that looks like one is kept out of the log
/// only until it has lasted, because a timeout beside a working heartbeat is this task's own failure.
/// </remarks>
internal sealed partial class TaskHealth(string name, string consequence, NodeState node, ILogger log)
{
    private static readonly TimeSpan s_logEvery = TimeSpan.FromMinutes(1);

    /// <summary>A step that has run for so long is shown as running.</summary>
    private static readonly TimeSpan s_longStep = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private DateTimeOffset? _succeededAt;
    private DateTimeOffset? _failedAt;
    private string? _error;
    private int _failures;
    private long _failingSince;
    private long? _loggedAt;
    private bool _owesRecovery;
    private (long Since, DateTimeOffset At, TimeSpan Max)? _step;

    public string Name => name;

    public Func<bool> IsHere { get; init; } = static () => true;

    /// <summary>For how long all its steps have failed, or one has hung; zero while it works.</summary>
    public TimeSpan FailingFor
    {
        get
        {
            lock (_lock)
                return _failures > 0 ? Stopwatch.GetElapsedTime(_failingSince)
                    : Hangs ? StepTime
                    : TimeSpan.Zero;
        }
    }

    /// <summary>Null unless its failure has lasted, or a step hangs.</summary>
    public Finding? Finding
    {
        get
        {
            lock (_lock)
            {
                var text =
                    Hangs
                        ? $"{consequence}, because the background task {name} hangs on {node.Name}: a step began at {_step!.Value.At:u}."
                    : HasLasted ? Description
                    : null;
                return text is null ? null : new Finding(Finding.TaskFails, IsFault: false, text);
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
                    IsFailing = _failures > 0 || Hangs,
                    RunningSince = StepTime > s_longStep || Hangs ? _step?.At : null,
                    LastSuccess = _succeededAt,
                    LastErrorAt = _failedAt,
                    LastError = _error,
                };
            }
        }
    }

    private TimeSpan StepTime => _step is { } step ? Stopwatch.GetElapsedTime(step.Since) : TimeSpan.Zero;

    private bool Hangs => StepTime > _step?.Max;

    private bool HasLasted => _failures > 1 && Stopwatch.GetElapsedTime(_failingSince) >= node.Times.TaskFailureLasts;

    private string Description => $"{consequence}, because the background task {name} fails on {node.Name}: {_error}";

    /// <param name="longest">After this, the step counts as hanging.</param>
    public void Began(TimeSpan longest)
    {
        lock (_lock)
            _step = (Stopwatch.GetTimestamp(), node.Clock.GetUtcNow(), longest);
    }

    public void Succeeded()
    {
        lock (_lock)
        {
            _step = null;
            if (_owesRecovery)
                Recovered(log, name);
            _owesRecovery = false;
            _succeededAt = node.Clock.GetUtcNow();
            _failures = 0;
        }
    }

    /// <summary>It does not run now, so its earlier failures say nothing about the present.</summary>
    public void Skipped()
    {
        lock (_lock)
            _failures = 0;
    }

    /// <summary>Returns how many steps in a row have failed.</summary>
    public int Failed(Exception cause)
    {
        lock (_lock)
        {
            _step = null;
            _failedAt = node.Clock.GetUtcNow();
            _error = OneLine.Of(ReasonOf(cause));
            if (node.StoreFault is not null)
                _failures = 0;
            if (_failures++ == 0)
                _failingSince = Stopwatch.GetTimestamp();
            var isOwn = HasLasted || (node.StoreFault is null && !StoreErrors.IsOutage(cause));
            if (isOwn && (_loggedAt is not { } last || Stopwatch.GetElapsedTime(last) >= s_logEvery))
            {
                _loggedAt = Stopwatch.GetTimestamp();
                _owesRecovery = true;
                Fails(log, cause, Description);
            }

            return _failures;
        }
    }

    /// <summary>Findings and the status need no sign-in, and the message of an unexpected exception may quote what users wrote.</summary>
    private static string ReasonOf(Exception cause) =>
        StoreErrors.DriverErrorIn(cause) switch
        {
            DbException driver => $"{StoreErrors.Describe(driver)}.",
            _ when cause is IOException or UnauthorizedAccessException or TimeoutException =>
                $"{StoreErrors.WithCauses(cause).TrimEnd('.')}.",
            _ when cause.GetType().Namespace?.StartsWith(nameof(ActorCluster), StringComparison.Ordinal) == true =>
                cause.Message,
            _ => $"{cause.GetType().Name}. The node's log has the details.",
        };

    [LoggerMessage(1070, LogLevel.Warning, "{Failure} It is retried, and further failures are logged once a minute.")]
    private static partial void Fails(ILogger log, Exception cause, string failure);

    [LoggerMessage(1071, LogLevel.Information, "The background task {Name} works again.")]
    private static partial void Recovered(ILogger log, string name);
}
