namespace ActorCluster.Jobs;

/// <summary>The cluster's jobs. Thread-safe. Each call may end in a <see cref="JobException"/>, and may be repeated then.</summary>
public interface IJobs
{
    /// <summary>Queues a job; it is on stable storage when this returns.</summary>
    /// <param name="kind">As <c>WithJob</c> names it, on this node or another.</param>
    /// <param name="input">65,536 characters at most.</param>
    /// <param name="id">A repeat with it queues nothing, for as long as the job is kept; null: a new one.</param>
    /// <param name="cancel">Ends only the waiting.</param>
    /// <exception cref="ArgumentException">No node has ever had that kind, or the input cannot be kept.</exception>
    Task<Guid> SubmitAsync(string kind, string input = "", Guid? id = null, CancellationToken cancel = default);

    /// <summary>Null where there is no such job, or it is not kept any more.</summary>
    Task<Job?> FindAsync(Guid id, CancellationToken cancel = default);

    /// <summary>Waits until it has ended, also through an outage of the store; null as for <see cref="FindAsync"/>.</summary>
    Task<Job?> WaitAsync(Guid id, CancellationToken cancel = default);

    /// <summary>It is not begun any more, and an attempt that runs is told within a second. False: it had ended, or is not there.</summary>
    Task<bool> CancelAsync(Guid id, CancellationToken cancel = default);

    /// <summary>Queues one again that has failed or was cancelled. False: it is none of those.</summary>
    Task<bool> RetryAsync(Guid id, CancellationToken cancel = default);
}
