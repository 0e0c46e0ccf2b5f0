namespace ActorCluster.Entities;

/// <summary>The outcome of a command or a timer.</summary>
/// <param name="Result">The reply.</param>
/// <param name="Events">The events that must be committed before the reply is sent.</param>
internal readonly record struct JsonTurn(JsonResult Result, IReadOnlyList<JsonEvent> Events)
{
    /// <summary>
    /// Whether the command is a retry of a committed one. The reply is then valid even if another node has taken the
    /// entity over.
    /// </summary>
    public bool IsRetry { get; init; }

    /// <summary>The exception that the application's code threw, for the log; null for none.</summary>
    public Exception? Cause { get; init; }

    public IReadOnlyList<NewEffect> Effects { get; init; } = [];

    /// <summary>All keys of the entity, if they may have changed; otherwise null.</summary>
    public IReadOnlyList<string>? Keys { get; init; }

    /// <summary>
    /// The entity's owners before and after the command, whose erasures look for its effects and its outcome; null if
    /// there is nothing to find.
    /// </summary>
    public string[]? Owners { get; init; }

    /// <summary>The turn as the outcome of the effect that brought its command.</summary>
    public StoredOutcome Outcome =>
        new(Result.Rejection, [.. Events.Select(stored => stored.Content)]) { Owners = Owners };

    public static JsonTurn Failed(long head, string reason) =>
        new(new JsonResult(head) { Error = EntityLimits.Shortened(reason) }, []);
}

/// <summary>The memory of one of the application's entities, for the actor, which does not know its types.</summary>
internal interface IJsonMemory : IEntityMemory
{
    /// <summary>When the timer is due, in milliseconds since 1970; 0 if there is none, or it has fired.</summary>
    long TimerDue { get; }

    /// <summary>Decides on a command, and applies its events.</summary>
    JsonTurn Handle(JsonCall call, long nowUnixMs);

    /// <summary>Decides on the timer's command, and applies its events. Call it only if the timer is due.</summary>
    JsonTurn Fire(long nowUnixMs);

    /// <summary>Passes over events that cannot be read. Only a deletion may follow.</summary>
    void SkipTo(long seq);

    JsonResult Query(bool withState);

    /// <inheritdoc cref="EntityKind{TState, TCommand, TEvent}.KeysOf" />
    IReadOnlyList<string> Keys();
}
