namespace ActorCluster.Jobs;

/// <summary>One attempt of a job.</summary>
/// <param name="id">The same in each attempt.</param>
/// <param name="input">As it was submitted.</param>
public sealed class JobRun(Guid id, string input)
{
    /// <summary>The same in each attempt: the key for effects outside.</summary>
    public Guid Id { get; } = id;

    /// <summary>As it was submitted.</summary>
    public string Input { get; } = input;

    /// <summary>1 for the first.</summary>
    public int Attempt { get; init; } = 1;

    /// <summary>The time of its schedule that it stands for, or when it was submitted.</summary>
    public DateTimeOffset DueAt { get; init; }

    /// <summary>How far it is, 0 to 1; others see it within a second.</summary>
    public double Progress { get; set => field = double.IsNaN(value) ? 0 : Math.Clamp(value, 0, 1); }
}
