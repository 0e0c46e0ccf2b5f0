namespace ActorCluster.Entities;

/// <summary>All that the events of one command lead to. Building it checks that all of it can be stored.</summary>
/// <param name="Events">The serialized events.</param>
/// <param name="State">The state after them.</param>
/// <param name="StateJson">That state's JSON; empty if the entity is deleted in the same commit.</param>
/// <param name="Effects">The effects of all events, in order.</param>
internal readonly record struct Transition<TState>(
    NamedJson[] Events,
    TState State,
    byte[] StateJson,
    IReadOnlyList<NewEffect> Effects
)
    where TState : notnull
{
    /// <summary>Whether a replay need not pass the state through JSON after these events.</summary>
    public bool IsExact { get; private init; }

    /// <summary>
    /// Applies deserialized copies of the events, as a replay will. The rules' exceptions are passed on.
    /// </summary>
    /// <exception cref="InvalidDataException">Something exceeds a limit, or would lose data in JSON.</exception>
    public static Transition<TState> Of<TCommand, TEvent>(
        EntityKind<TState, TCommand, TEvent> kind,
        TState state,
        IReadOnlyList<TEvent> events,
        CommandContext context,
        bool keepsState
    )
        where TCommand : class
        where TEvent : class
    {
        if (events.Count > EntityLimits.EventsPerCommandMax)
            throw new InvalidDataException(
                $"The command has {events.Count} events; the limit is {EntityLimits.EventsPerCommandMax}."
            );
        var written = new NamedJson[events.Count];
        List<NewEffect>? effects = null;
        var isChangedInPlace = false;
        for (var i = 0; i < written.Length; i++)
        {
            (written[i], var readBack) = kind.Events.Write(
                events[i] ?? throw new InvalidDataException("Decide returned a null event.")
            );
            if (i > 0 && kind.States.NeedsCopy(state))
                state = kind.States.TryCopy(state, isChangedInPlace).State; // Only the last state must be valid.
            var before = state;
            state = kind.Apply(state, readBack);
            isChangedInPlace |= kind.States.MayBeMutable && ReferenceEquals(before, state);
            if (kind.HasEffects)
                kind.Effects.Write(
                    kind.Rules.EffectsOf(
                        kind.States.Lend(state),
                        kind.Events.Read(written[i])!, // The state may share a part with the copy that Apply got.
                        context
                    ) ?? [],
                    kind.OutcomeBuild,
                    effects ??= []
                );
        }

        var (json, copy, isExact) = keepsState
            ? kind.States.WriteAndVerify(state, isChangedInPlace)
            : ([], state, true);
        return new(written, copy, json, (IReadOnlyList<NewEffect>?)effects ?? []) { IsExact = isExact };
    }
}
