using ActorCluster.Entities;

namespace ActorCluster.Testing;

/// <summary>
/// Runs an entity's rules as plain C#, without passing the state through JSON. Where JSON resets a part of the state,
/// that shows whether the rules depend on the part, or whether it is only a cache.
/// </summary>
internal sealed class PlainRun<TState, TCommand, TEvent>(
    EntityKind<TState, TCommand, TEvent> kind,
    SimulatedEntity entity
)
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    public bool IsNeeded => kind.Changes.Reset is not null && !entity.IsDeleted;

    /// <exception cref="EntityException">The rules would decide otherwise if nothing had been reset.</exception>
    public void CheckDecision(NamedJson command, CommandContext context)
    {
        if (entity.Memory.Head == 0)
            return;
        var stored = DecisionOn(StoredState());
        if (stored != DecisionOn(PlainState()))
            throw Failure("decides a command otherwise");

        string DecisionOn(TState state)
        {
            try
            {
                var decision = kind.Rules.Decide(state, kind.Commands.Read(command)!, context);
                return $"{decision.Rejection} {string.Join(' ', decision.Events.Select(each => each.GetType()))}";
            }
            catch (Exception cause)
            {
                return cause.GetType().Name; // The command itself reports it.
            }
        }
    }

    /// <exception cref="EntityException">The entity would have another state if nothing had been reset.</exception>
    public void CheckState()
    {
        if (kind.States.FindDifference(kind.States.Copy(PlainState()), StoredState()) is { } difference)
            throw Failure($"has another value for {typeof(TState).Name}{difference.Path}");
    }

    private TState StoredState() => kind.ReadState(entity.Memory.Query(withState: true).State!);

    private TState PlainState() =>
        entity.Events.Aggregate(kind.Initial.New(), (state, row) => kind.Apply(state, kind.ReadEvent(row.Content)));

    private EntityException Failure(string how) =>
        new(
            $"The entity {EntityKind.Describe(entity.Key)} {how}, because JSON does not keep a part of it: "
                + kind.Changes.Reset,
            true,
            false
        );
}
