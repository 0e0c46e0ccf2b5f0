namespace ActorCluster.Entities;

/// <summary>The validated limits of calls to entities.</summary>
internal record CallLimits
{
    /// <summary>How long a call is retried before it fails.</summary>
    public TimeSpan AskTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The idle time after which an entity is unloaded from memory.</summary>
    public TimeSpan PassivateAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The maximum number of pending calls from this node to one entity.</summary>
    public int CallsPerEntityMax { get; init; } = 1_024;

    /// <summary>The maximum number of pending calls from this node in total.</summary>
    public int CallsMax { get; init; } = 32_768;
}
