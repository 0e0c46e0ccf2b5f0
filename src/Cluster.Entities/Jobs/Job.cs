namespace ActorCluster.Jobs;

/// <summary>The state of a job.</summary>
public enum JobState
{
    /// <summary>The job is waiting for a node, or for its next attempt.</summary>
    Queued,

    /// <summary>A node is running the job.</summary>
    Running,

    /// <summary>The job has succeeded and has a result.</summary>
    Done,

    /// <summary>The job has failed and is not attempted again.</summary>
    Failed,

    /// <summary>The job was cancelled; an attempt may have had effects.</summary>
    Cancelled,
}

/// <summary>A job as recorded in the job table.</summary>
/// <param name="Id">The job's id.</param>
/// <param name="Kind">The name under which the job's <see cref="IJob"/> is registered.</param>
/// <param name="State">The job's state.</param>
/// <param name="Node">The node that runs the job or ran it last; empty if none has.</param>
/// <param name="Attempts">How many times the job was started.</param>
/// <param name="Progress">The job's progress, 0 to 1.</param>
/// <param name="DueAt">The scheduled time that the job stands for, or the time it was submitted plus its delay.</param>
/// <param name="Since">
/// When the job entered this state; for a job that waits for its next attempt, when that may start.
/// </param>
/// <param name="Result">The result of a job that is done; otherwise empty.</param>
/// <param name="Error">The error that ended the last attempt; empty if there was none.</param>
public sealed record Job(
    Guid Id,
    string Kind,
    JobState State,
    string Node,
    int Attempts,
    double Progress,
    DateTimeOffset DueAt,
    DateTimeOffset Since,
    string Result,
    string Error
)
{
    /// <summary>Whether the job has ended. It changes again only if it is retried.</summary>
    public bool HasEnded => State is not (JobState.Queued or JobState.Running);
}
