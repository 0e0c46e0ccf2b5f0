namespace ActorCluster.Jobs;

/// <summary>Where a job stands.</summary>
public enum JobState
{
    /// <summary>It waits for a node, or for its next attempt.</summary>
    Queued,

    /// <summary>A node has it.</summary>
    Running,

    /// <summary>It has a result.</summary>
    Done,

    /// <summary>Its attempts are used up.</summary>
    Failed,

    /// <summary>Somebody did not want it any more; an attempt may have had effects.</summary>
    Cancelled,
}

/// <summary>A job as the ledger has it.</summary>
/// <param name="Id">Of the job.</param>
/// <param name="Kind">Name of its <see cref="IJob"/>.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Node">That runs it, or did last; empty for none.</param>
/// <param name="Attempts">How often it was begun.</param>
/// <param name="Progress">0 to 1.</param>
/// <param name="DueAt">The time of its schedule that it stands for, or when it was submitted.</param>
/// <param name="Since">When it got this state; of one that waits for its next attempt, when that may begin.</param>
/// <param name="Result">Of one that is done; else empty.</param>
/// <param name="Error">What ended its last attempt; empty for nothing.</param>
public sealed record Job(
    Guid Id, string Kind, JobState State, string Node, int Attempts, double Progress, DateTimeOffset DueAt, DateTimeOffset Since, string Result, string Error)
{
    /// <summary>Nothing more happens to it, unless somebody has it tried again.</summary>
    public bool HasEnded => State is not (JobState.Queued or JobState.Running);
}
