namespace ActorCluster.Jobs;

/// <summary>One attempt of a job.</summary>
/// <param name="id">The job's id, which is the same in each attempt.</param>
/// <param name="input">The input with which the job was submitted.</param>
public sealed class JobRun(Guid id, string input)
{
    /// <summary>
    /// The job's id, which is the same in each attempt. Use it as an idempotency key for external effects.
    /// </summary>
    public Guid Id { get; } = id;

    /// <summary>The input with which the job was submitted.</summary>
    public string Input { get; } = input;

    /// <summary>The number of this attempt, starting at 1.</summary>
    public int Attempt { get; init; } = 1;

    /// <summary>The scheduled time that the job stands for, or the time it was submitted plus its delay.</summary>
    public DateTimeOffset DueAt { get; init; }

    /// <summary>The job's progress, 0 to 1. Other nodes see it within a second.</summary>
    public double Progress
    {
        get;
        set => field = double.IsNaN(value) ? 0 : Math.Clamp(value, 0, 1);
    }
}
