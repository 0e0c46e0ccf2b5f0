namespace ActorCluster.Jobs;

/// <summary>A kind of work that is queued in the store and run by some node. Made for each attempt, with the services that its constructor asks for.</summary>
public interface IJob
{
    /// <summary>One attempt. A job is recorded as done once, but may run again after a failure, even beside an attempt on a node that is cut off:
    /// give <see cref="JobRun.Id"/> to whatever must happen once.</summary>
    /// <param name="run">What to do.</param>
    /// <param name="stop">The job was cancelled, its time is over, or this node stops.</param>
    /// <returns>The result, 65,536 characters at most.</returns>
    Task<string> RunAsync(JobRun run, CancellationToken stop);
}
