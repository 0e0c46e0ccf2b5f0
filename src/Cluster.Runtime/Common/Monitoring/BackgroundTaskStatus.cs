namespace ActorCluster.Hosting;

/// <summary>
/// The status of a background task on one node. It covers the time since the task began to run there.
/// </summary>
/// <param name="Name">The task's name, such as <c>mentions</c>.</param>
/// <param name="Node">The name of the node.</param>
public sealed record BackgroundTaskStatus(string Name, string Node)
{
    /// <summary>Whether the last step has failed, or the current one hangs.</summary>
    public bool IsFailing { get; init; }

    /// <summary>When the current step began, if that was more than 10 s ago; otherwise null.</summary>
    public DateTimeOffset? RunningSince { get; init; }

    /// <summary>When a step last succeeded; null if none has.</summary>
    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>When a step last failed; null if none has.</summary>
    public DateTimeOffset? LastErrorAt { get; init; }

    /// <summary>The error of the last failed step; null if none has failed. It is kept after later successes.</summary>
    public string? LastError { get; init; }
}
