namespace ActorCluster.Entities;

/// <summary>All that the events of one command lead to. Building it checks that all of it can be stored.</summary>
/// <param name="Events">The serialized events.</param>
/// <param name="State">The state after them.</param>
/// <param name="StateJson">That state's JSON.</param>
/// <param name="Effects">The effects of all events, in order.</param>
internal readonly record struct Transition<TState>(
    NamedJson[] Events,
    TState State,
    byte[] StateJson,
    IReadOnlyList<NewEffect> Effects
)
    where TState : notnull
{
    /// <summary>For each event, whether a replay must pass the state through JSON after it.</summary>
    public required bool[] CopiesState { get; init; }

    /// <summary>
    /// Applies deserialized copies of the events, as a replay will. The rules' exceptions are passed on.
    /// </summary>
    /// <exception cref="InvalidDataException">Something exceeds a limit, or would lose data in JSON.</exception>
    public static Transition<TState> Of<TCommand, TEvent>(
        EntityKind<TState, TCommand, TEvent> kind,
        TState state,
        IReadOnlyList<TEvent> events,
        CommandContext context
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
        byte[] json = [];
        var copiesState = new bool[events.Count];
        var isChangedInPlace = false;
        for (var i = 0; i < written.Length; i++)
        {
            (written[i], var readBack) = kind.Events.Write(
                events[i] ?? throw new InvalidDataException("Decide returned a null event.")
            );
            var applied = kind.Apply(state, readBack);
            var isLast = i == written.Length - 1;
            isChangedInPlace |= kind.States.MayBeMutable && ReferenceEquals(applied, state);
            state = applied;
            try
            {
                // A mutable state may hold a constant or a part of the event, which no later rule must change.
                if (kind.States.MayBeMutable || isLast)
                {
                    (json, state, var isExact) = kind.States.WriteAndVerify(applied, isChangedInPlace);
                    copiesState[i] = kind.States.MayBeMutable || !isExact;
                }
            }
            catch (InvalidDataException) when (!isLast)
            {
                // Only a command's last state must be valid. If the cause remains, that state's check reports it.
            }

            if (kind.HasEffects)
                kind.Effects.Write(
                    kind.Rules.EffectsOf(kind.States.Lend(applied), readBack, context) ?? [],
                    kind.OutcomeBuild,
                    effects ??= []
                );
        }

        if (effects is { Count: > 0 } && kind.HasOwners && kind.Rules.OwnerOf(kind.States.Lend(state)) is { } owner)
            effects = effects.ConvertAll(effect => effect with { Body = effect.Body with { Owner = owner } });
        return new(written, state, json, (IReadOnlyList<NewEffect>?)effects ?? []) { CopiesState = copiesState };
    }
}
