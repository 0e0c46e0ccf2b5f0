namespace ActorCluster.Jobs;

/// <summary>
/// Provides access to the cluster's jobs. Thread-safe. Any call may throw a <see cref="JobException"/> and can then be
/// retried.
/// </summary>
public interface IJobs
{
    /// <summary>Queues a job; it is on stable storage when this returns.</summary>
    /// <param name="kind">
    /// The name under which <c>WithJob</c> registered the kind of job, on this node or another.
    /// </param>
    /// <param name="input">The job's input, 65,536 UTF-16 code units at most.</param>
    /// <param name="id">
    /// An idempotency key: a retry with the same id queues nothing for as long as the job is kept. Null generates a new
    /// id.
    /// </param>
    /// <param name="cancel">Stops the wait; the job may still be queued.</param>
    /// <exception cref="ArgumentException">
    /// No node has ever registered that kind, the input is too long or contains a NUL or an unpaired surrogate, or the
    /// id belongs to a job with another kind or input.
    /// </exception>
    Task<Guid> SubmitAsync(string kind, string input = "", Guid? id = null, CancellationToken cancel = default);

    /// <summary>Queues a job of the kind that <c>WithJob</c> has registered for a type.</summary>
    /// <typeparam name="TJob">The job. If this node lacks it, its kind is derived from the type's name.</typeparam>
    /// <param name="input">The job's input, 65,536 UTF-16 code units at most.</param>
    /// <param name="id">The job's id, by which a retry queues no second one; null for a new one.</param>
    /// <param name="delay">How long the job waits before its first attempt, 366 days at most.</param>
    /// <param name="cancel">Stops the wait; the job may still be queued.</param>
    /// <exception cref="ArgumentException">The type has several kinds, or the input or the delay is invalid.</exception>
    /// <exception cref="JobException">The job may not have been queued.</exception>
    Task<Guid> SubmitAsync<TJob>(
        string input = "",
        Guid? id = null,
        TimeSpan delay = default,
        CancellationToken cancel = default
    )
        where TJob : IJob;

    /// <summary>Returns a job, or null if it does not exist or is no longer kept.</summary>
    Task<Job?> FindAsync(Guid id, CancellationToken cancel = default);

    /// <summary>
    /// Waits until a job has ended, even through a database outage. Returns null in the same cases as
    /// <see cref="FindAsync"/>. A job may be retried for hours; if the wait is cancelled, the exception's message has
    /// the job's last error.
    /// </summary>
    Task<Job?> WaitAsync(Guid id, CancellationToken cancel = default);

    /// <summary>
    /// Cancels a job: it is not started again, and a running attempt is notified within a second. Returns false if the
    /// job had already ended or does not exist.
    /// </summary>
    Task<bool> CancelAsync(Guid id, CancellationToken cancel = default);

    /// <summary>
    /// Queues a failed or cancelled job again. Returns false for any other job. If an entity has already been told of
    /// the job's failure, it does not learn the new result, and the node logs a warning.
    /// </summary>
    Task<bool> RetryAsync(Guid id, CancellationToken cancel = default);
}
