using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>What an entity's actor holds in memory. It knows no actor, clock or database.</summary>
/// <remarks>It runs ahead of the journal, so the actor replies only once the events that a reply rests on are committed.</remarks>
internal interface IEntityMemory
{
    /// <summary>The sequence number of the newest event that was decided.</summary>
    long Head { get; }

    /// <summary>As <see cref="SnapshotRule"/> counts it.</summary>
    int Size { get; }

    /// <summary>Whether a command would come before its predecessor.</summary>
    bool IsEarly(CommandId id, long after);

    /// <exception cref="InvalidDataException">It cannot be read or applied, or earlier events are missing.</exception>
    void Replay(object stored, long seq);

    /// <summary>Takes a snapshot into an empty memory. False if all events are to be replayed instead.</summary>
    /// <exception cref="InvalidDataException">It cannot be read.</exception>
    bool TryRestore(object snapshot, long seq);

    /// <summary>An immutable snapshot as of <see cref="Head"/>; null if none can be made.</summary>
    IReplacesOlder? Save(long nowUnixMs);
}

/// <summary>An event as an entity persists it.</summary>
internal abstract record JournalEvent : IWire, IFollowsOn, IWritesBeside, IMayBeAbandoned
{
    /// <inheritdoc />
    public IReadOnlyList<StoreStatement> Beside { get; init; } = [];

    /// <inheritdoc />
    public CancellationToken Abandoned { get; set; }

    /// <summary>As subscribers see it.</summary>
    public abstract EntityItem ToItem(long seq);

    /// <summary>For a row that is no event or snapshot of the expected kind.</summary>
    public static InvalidDataException Unknown(object row) =>
        new(
            (row as UnknownWire)?.Fault
                ?? $"'{(row as UnknownWire)?.Manifest ?? row.GetType().Name}' is of a newer release; update this node."
        );
}
