using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>The in-memory state of an entity. It depends on no actor, clock or database.</summary>
/// <remarks>
/// Events are applied to the memory before they are committed to the journal. So the actor sends a reply only once the
/// events that the reply depends on are committed.
/// </remarks>
internal interface IEntityMemory
{
    /// <summary>The sequence number of the newest event that was decided.</summary>
    long Head { get; }

    /// <summary>
    /// The number of entries in the state plus the remembered commands, for <see cref="SnapshotRule"/>.
    /// </summary>
    int Size { get; }

    /// <summary>
    /// Returns whether a command has arrived before its predecessor, whose number is <paramref name="after"/>.
    /// </summary>
    bool IsEarly(CommandId id, long after);

    /// <summary>Applies a stored event during the recovery.</summary>
    /// <exception cref="InvalidDataException">
    /// The event cannot be read or applied, or earlier events are missing.
    /// </exception>
    void Replay(object stored, long seq);

    /// <summary>Called after the last stored event.</summary>
    /// <exception cref="InvalidDataException">The entity cannot work with its state.</exception>
    void EndReplay() { }

    /// <summary>Loads a snapshot into an empty memory. Returns false if all events must be replayed instead.</summary>
    /// <exception cref="InvalidDataException">The snapshot cannot be read.</exception>
    bool TryRestore(object snapshot, long seq);

    /// <summary>Returns an immutable snapshot as of <see cref="Head"/>; null if none can be made.</summary>
    IReplacingSnapshot? Save(long nowUnixMs);
}
