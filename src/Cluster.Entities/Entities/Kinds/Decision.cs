namespace ActorCluster.Entities;

/// <summary>
/// Creates the results of <see cref="IEntityRules{TState, TCommand, TEvent}.Decide"/>. A single event can be returned
/// directly.
/// </summary>
public sealed class Decision
{
    private Decision(string? rejection) => Rejection = rejection;

    /// <summary>Accepts a command without an event.</summary>
    public static Decision NoChange { get; } = new(null);

    internal string? Rejection { get; }

    /// <summary>Rejects a command. Nothing is stored.</summary>
    /// <param name="reason">
    /// The reason, of 1 to 1,000 UTF-16 code units. The caller gets it as <see cref="EntityReply.Rejection"/>.
    /// </param>
    /// <exception cref="ArgumentException">The reason is empty or too long.</exception>
    public static Decision Reject(string reason)
    {
        ArgumentException.ThrowIfNullOrEmpty(reason);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(reason.Length, EntityLimits.ReasonCharactersMax);
        return new Decision(reason);
    }

    /// <summary>Accepts a command with up to 100 events, which are stored together or not at all.</summary>
    public static Decision<TEvent> Accept<TEvent>(params IEnumerable<TEvent> events)
        where TEvent : class => new([.. events], null);
}

/// <summary>The events of a command, or its rejection. An event and a <see cref="Decision"/> convert to it.</summary>
public sealed class Decision<TEvent>
    where TEvent : class
{
    internal Decision(IReadOnlyList<TEvent> events, string? rejection)
    {
        Events = events;
        Rejection = rejection;
    }

    /// <summary>The events, in order; empty if the command is rejected.</summary>
    public IReadOnlyList<TEvent> Events { get; }

    /// <summary>The reason for the rejection; null if the command is accepted.</summary>
    public string? Rejection { get; }

    /// <summary>Accepts a command with one event.</summary>
    public static implicit operator Decision<TEvent>(TEvent happened) => new([happened], null);

    /// <summary>Converts a decision that has no events.</summary>
    public static implicit operator Decision<TEvent>(Decision decision) =>
        new([], (decision ?? throw new ArgumentNullException(nameof(decision))).Rejection);
}
