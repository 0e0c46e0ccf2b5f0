using ActorCluster.Entities;

namespace ActorCluster.Testing;

/// <summary>One entity of <see cref="TestEntities"/>: a node's own memory, with a list as its journal.</summary>
internal sealed class SimulatedEntity(EntityKind kind, string key)
{
    private readonly List<byte[]> _journal = [];

    public EntityKind Kind => kind;

    public string Key => key;

    public IJsonMemory Memory { get; private set; } = kind.NewMemory(key);

    public IReadOnlyList<string> Keys { get; private set; } = [];

    public bool IsDeleted => Memory.Query(withState: false).IsDeleted;

    public IEnumerable<JsonEvent> Events => _journal.Select(row => JsonRow.Read(JsonRow.Manifest, row));

    public void Store(JsonTurn turn)
    {
        _journal.AddRange(turn.Events.Select(JsonRow.Write));
        Keys = turn.Keys ?? Keys;
    }

    /// <summary>Checks that a replay gives the same state, and continues from a snapshot.</summary>
    /// <exception cref="EntityException">The replay fails, or gives another state or timer.</exception>
    public void Reload(long nowUnixMs)
    {
        try
        {
            var replayed = kind.NewMemory(key);
            foreach (var stored in Events)
                replayed.Replay(stored, replayed.Head + 1);
            replayed.EndReplay();
            if (kind.FindDifferingMember(StateOf(Memory), StateOf(replayed)) is { } member)
                throw new InvalidDataException(
                    $"It gives another value for {member}. Apply must use no clock, randomness or shared data."
                );
            var restored = kind.NewMemory(key);
            if (Memory.Save(nowUnixMs) is not { } snapshot || !restored.TryRestore(snapshot, Memory.Head))
                restored = replayed;
            if (restored.TimerDue != Memory.TimerDue)
                throw new InvalidDataException("It gives another timer. TimerOf must take its time from the state.");
            Memory = restored;
        }
        catch (InvalidDataException cause)
        {
            throw new EntityException(
                $"The replay of entity {EntityKind.Describe(key)} failed. {cause.Message}",
                true,
                false,
                cause
            );
        }
    }

    private byte[] StateOf(IJsonMemory memory) => EntityApi.Checked(key, memory.Query(withState: true)).State!;
}
