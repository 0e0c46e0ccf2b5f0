namespace ActorCluster.Background;

/// <summary>Work that a node does in steps. Each step must start from what is stored, so that any node can take the next one.</summary>
/// <param name="Name">Shown to operators, and a tag of a metric, so it never changes.</param>
/// <param name="Consequence">What goes wrong while it fails, as the first clause of a sentence: "Mentions are not stored".</param>
/// <param name="Period">The pause between two steps.</param>
/// <param name="Step">Throws if it fails. The runner does not wait for a step that outlasts its token.</param>
internal sealed record BackgroundTask(
    string Name,
    string Consequence,
    TimeSpan Period,
    Func<CancellationToken, Task<NextStep>> Step
)
{
    /// <summary>Whether this node is one to run it now; see <see cref="TaskPlacement"/>. By default every node is.</summary>
    public Func<bool> IsHere { get; init; } = static () => true;

    /// <summary>Whether it must wait although the database answers.</summary>
    public Func<bool> IsPaused { get; init; } = static () => false;

    /// <summary>Whether a long pause should end now. It is asked every few seconds; null for never.</summary>
    public Func<bool>? IsUrgent { get; init; }

    /// <summary>The pause before the first step; null for the period.</summary>
    public TimeSpan? FirstAfter { get; init; }

    /// <summary>The pauses after failures double up to this.</summary>
    public TimeSpan RetryMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A step that takes longer is reported as hanging, and goes on.</summary>
    public TimeSpan StepMax { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Times the pauses. Tasks that a test should be able to bring forward take the node's clock.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;
}

/// <summary>When a step wants the next one.</summary>
/// <param name="Pause">Null for the task's period.</param>
/// <param name="HasMore">More work is waiting.</param>
internal readonly record struct NextStep(TimeSpan? Pause, bool HasMore)
{
    public static NextStep AfterPeriod => default;

    public static NextStep After(TimeSpan pause) => new(pause, HasMore: false);

    public static NextStep SoonIf(bool hasMore) => new(null, hasMore);
}
