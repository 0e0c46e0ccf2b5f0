namespace ActorCluster.Jobs;

/// <summary>
/// A kind of job that is queued in the database and run by one of the nodes. An instance is created for each attempt,
/// with constructor injection.
/// </summary>
public interface IJob
{
    /// <summary>
    /// Runs one attempt. A job is recorded as done once, but may run again after a failure, even concurrently with an
    /// attempt on a partitioned node. Use <see cref="JobRun.Id"/> as an idempotency key for effects that must happen
    /// once.
    /// </summary>
    /// <param name="run">The job's id and input, and the details of this attempt.</param>
    /// <param name="stop">
    /// Cancelled when the job is cancelled or times out, or when this node stops. An attempt that returns afterwards
    /// has not finished, and its result is discarded.
    /// </param>
    /// <returns>The result, 65,536 UTF-16 code units at most.</returns>
    Task<string> RunAsync(JobRun run, CancellationToken stop);
}
