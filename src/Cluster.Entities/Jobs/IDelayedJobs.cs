namespace ActorCluster.Jobs;

/// <summary>Queues jobs that must not start yet. <see cref="IJobs"/> finds and cancels them. Thread-safe.</summary>
public interface IDelayedJobs
{
    /// <summary>
    /// Queues a job that starts after a delay, by the database's clock. It is on stable storage when this returns, and
    /// counts against <c>Cluster:Jobs:QueueMax</c> while it waits.
    /// </summary>
    /// <param name="delay">From zero to 366 days.</param>
    /// <param name="kind">The name under which <c>WithJob</c> registered the kind of job.</param>
    /// <param name="input">The job's input, 65,536 UTF-16 code units at most.</param>
    /// <param name="id">
    /// An idempotency key: a retry with the same id keeps the first time. Null generates a new id.
    /// </param>
    /// <param name="cancel">Stops the wait; the job may still be queued.</param>
    /// <exception cref="ArgumentException">The delay, the kind or the input is invalid.</exception>
    /// <exception cref="JobException">The job table cannot be used now.</exception>
    Task<Guid> SubmitAfterAsync(
        TimeSpan delay,
        string kind,
        string input = "",
        Guid? id = null,
        CancellationToken cancel = default
    );
}
