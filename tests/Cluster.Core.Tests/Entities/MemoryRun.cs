using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>Rules from functions, whose commands are their events.</summary>
internal sealed class Rules<TState, TEvent>(TState initial, Func<TState, TEvent, TState> apply)
    : IEntityRules<TState, TEvent, TEvent>
    where TState : notnull
    where TEvent : class
{
    public TState Initial => initial;

    public Func<TState, TEvent, string?> Reject { get; init; } = (_, _) => null;

    public Func<TState, EntityTimer<TEvent>?> Timer { get; init; } = _ => null;

    public Decision<TEvent> Decide(TState state, TEvent command, CommandContext context) =>
        Reject(state, command) is { } reason ? Decision.Reject(reason) : command;

    public TState Apply(TState state, TEvent happened) => apply(state, happened);

    public EntityTimer<TEvent>? TimerOf(TState state) => Timer(state);
}

/// <summary>One entity's memory and journal, without actors.</summary>
internal sealed class MemoryRun<TState, TEvent>(Rules<TState, TEvent> rules)
    where TState : notnull
    where TEvent : class
{
    public const long Now = 1_800_000_000_000;

    private long _number;

    public EntityKind<TState, TEvent, TEvent> Kind { get; init; } = new("thing", rules, new EntityOptions().Json);

    public List<JsonEvent> Journal { get; init; } = [];

    public IJsonMemory Running => field ??= Replayed();

    public JsonCall Call(TEvent command) =>
        new(
            Kind.KeyOf("t"),
            ++_number,
            new CommandId(new ClientId((UInt128)_number), 1),
            Kind.Commands.Write(command).Written,
            User: null
        );

    public JsonResult Send(TEvent command) => Send(Call(command));

    public JsonResult Send(JsonCall call)
    {
        var turn = Running.Handle(call, Now);
        Journal.AddRange(turn.Events);
        return turn.Result;
    }

    public TState StateOf(IJsonMemory memory) => Kind.ReadState(memory.Query(withState: true).State!);

    public IJsonMemory Replayed()
    {
        var memory = Kind.NewMemory(Kind.KeyOf("t"));
        foreach (var stored in Journal)
            memory.Replay(JsonRow.Read(JsonRow.Manifest, JsonRow.Write(stored)), memory.Head + 1);
        memory.EndReplay();
        return memory;
    }

    /// <summary>Loads the entity from a snapshot, or from its events if it makes none.</summary>
    public IJsonMemory Restored()
    {
        if (Running.Save(Now) is not { } snapshot)
            return Replayed();
        var memory = Kind.NewMemory(Kind.KeyOf("t"));
        Assert.True(memory.TryRestore(snapshot, Running.Head));
        memory.EndReplay();
        return memory;
    }
}
