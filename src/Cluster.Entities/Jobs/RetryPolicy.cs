using ActorCluster.Common;

namespace ActorCluster.Jobs;

/// <summary>The limits that apply to one attempt of a job.</summary>
/// <remarks>
/// The shared number of attempts is large, so that a job outlasts an outage of its service. Two rules keep that from
/// occupying the nodes: few attempts may time out, and a scheduled job gives way to its next run. Neither applies to a
/// kind that has its own number.
/// </remarks>
internal sealed class RetryPolicy(string kind, JobKindOptions? own, JobOptions shared)
{
    private const int FewAttempts = 3;

    private static readonly TimeSpan s_backoff = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_backoffMax = TimeSpan.FromMinutes(10);

    /// <summary>When the schedule that queued the job queues its next one; null for never.</summary>
    public DateTimeOffset? NextRun { get; init; }

    public TimeSpan Timeout => own?.Timeout ?? shared.Timeout;

    private string TimeoutKey => own?.Timeout is null ? "Cluster:Jobs:Timeout" : $"Cluster:JobKinds:{kind}:Timeout";

    /// <summary>Returns the outcome of an attempt that has thrown.</summary>
    public JobOutcome AfterException(Exception cause, int earlierFailures, DateTimeOffset now) =>
        JobOutcome.Failed(
            $"{cause.GetType().Name}: {Causes.MessageOf(cause)}",
            cause is PermanentJobException ? null : PauseAfter(earlierFailures, failures: 1, now)
        );

    /// <summary>Returns the outcome of an attempt that has timed out.</summary>
    public JobOutcome AfterTimeout(int earlierFailures, DateTimeOffset now)
    {
        var failures = own?.Attempts is null ? (shared.Attempts + FewAttempts - 1) / FewAttempts : 1;
        var pause = PauseAfter(earlierFailures, failures, now);
        return JobOutcome.Failed($"It did not end within {Timeout} ({TimeoutKey}).", pause) with
        {
            Failures = failures,
        };
    }

    /// <summary>Returns the pause after an attempt that counts as some failures; null if it was the last.</summary>
    private TimeSpan? PauseAfter(int earlierFailures, int failures, DateTimeOffset now)
    {
        if (earlierFailures + failures >= (own?.Attempts ?? shared.Attempts))
            return null;
        var first = own?.Backoff ?? s_backoff;
        var longest = own?.BackoffMax ?? s_backoffMax;
        var earlierAttempts = earlierFailures / failures;
        var pause = new Backoff(first, longest > first ? longest : first, Factor: 4).After(earlierAttempts);
        var givesWay = own?.Attempts is null && earlierAttempts + 1 >= FewAttempts && now + pause >= NextRun;
        return givesWay ? null : pause;
    }
}
