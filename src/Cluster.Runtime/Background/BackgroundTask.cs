namespace ActorCluster.Background;

/// <summary>
/// Periodic work that a node does in steps. Each step must start from stored state, so that any node can run the next
/// one.
/// </summary>
/// <param name="Name">The task's name. Operators see it, and metrics use it as a tag, so it must never change.</param>
/// <param name="Consequence">
/// What goes wrong while the task fails, as the first clause of a sentence: "Mentions are not stored".
/// </param>
/// <param name="Period">The pause between two steps.</param>
/// <param name="Step">
/// Runs one step, and throws if it fails. The runner does not wait for a step that ignores cancellation.
/// </param>
internal sealed record BackgroundTask(
    string Name,
    string Consequence,
    TimeSpan Period,
    Func<CancellationToken, Task<NextStep>> Step
)
{
    /// <summary>
    /// Whether this node should run the task now; see <see cref="TaskPlacement"/>. By default every node does.
    /// </summary>
    public Func<bool> ShouldRunHere { get; init; } = static () => true;

    /// <summary>
    /// Whether the runner must skip the task's steps for now. During a database outage, it skips them anyway.
    /// </summary>
    public Func<bool> IsPaused { get; init; } = static () => false;

    /// <summary>
    /// Whether a long pause should end early. The runner calls it every few seconds; null never ends a pause early.
    /// </summary>
    public Func<bool>? IsUrgent { get; init; }

    /// <summary>The pause before the first step; null for the period.</summary>
    public TimeSpan? FirstAfter { get; init; }

    /// <summary>
    /// The longest pause after a failure. The pause doubles with each failure in a row, up to this limit.
    /// </summary>
    public TimeSpan RetryMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A step that takes longer than this is reported as hanging, but is not cancelled.</summary>
    public TimeSpan StepMax { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The clock that times the pauses. A task that tests trigger by advancing time uses the node's clock.
    /// </summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;
}

/// <summary>The result of a step, which determines when the next one runs.</summary>
/// <param name="Pause">The pause before the next step; null leaves it to <see cref="TaskPacing"/>.</param>
/// <param name="HasMore">
/// Whether more work is waiting, so that the next step need not wait for the task's period.
/// </param>
internal readonly record struct NextStep(TimeSpan? Pause, bool HasMore)
{
    public static NextStep AfterPeriod => default;

    /// <summary>Runs the next step after the given pause.</summary>
    public static NextStep After(TimeSpan pause) => new(pause, HasMore: false);

    /// <summary>Runs the next step soon if more work is waiting, and otherwise after the task's period.</summary>
    public static NextStep SoonIf(bool hasMore) => new(null, hasMore);
}
