namespace ActorCluster.Entities;

/// <summary>Bounds of the calls to entities, already checked.</summary>
internal record CallLimits
{
    /// <summary>How long a call is retried until it is answered.</summary>
    public TimeSpan AskTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Idle time after which an entity leaves memory.</summary>
    public TimeSpan PassivateAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Most unanswered calls of this node to one entity.</summary>
    public int CallsPerEntityMax { get; init; } = 1_024;

    /// <summary>Most unanswered calls of this node.</summary>
    public int CallsMax { get; init; } = 32_768;
}
