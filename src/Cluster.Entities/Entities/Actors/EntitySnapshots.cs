using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Persistence;

namespace ActorCluster.Entities;

/// <summary>Takes and saves the snapshots of one entity, as often as <see cref="SnapshotRule"/> requires.</summary>
/// <remarks>It belongs to the entity's actor, and may be used only while that actor handles a message.</remarks>
/// <param name="persistenceId">The entity's persistence id.</param>
/// <param name="memory">The entity's in-memory state.</param>
/// <param name="time">The node's clock.</param>
/// <param name="snapshotStore">Returns the actor of the snapshot store.</param>
/// <param name="actor">The entity's actor. It receives a <see cref="SnapshotSaved"/> after each save.</param>
internal sealed class EntitySnapshots(
    string persistenceId,
    IEntityMemory memory,
    TimeProvider time,
    Func<IActorRef> snapshotStore,
    IActorRef actor
)
{
    /// <summary>How long to wait for a save. It is longer than the snapshot store takes to report a failure.</summary>
    private static readonly TimeSpan s_saveTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The snapshot that waits for the commit of its newest event; null if there is none.</summary>
    private (long Seq, IReplacingSnapshot? Content)? _pending;

    /// <summary>The sequence number of the newest snapshot; 0 if there is none.</summary>
    public long Seq { get; private set; }

    private long EventsSinceSnapshot => memory.Head - Seq;

    private long NowUnixMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Restores the memory from a snapshot. Returns false if all events must be replayed instead.</summary>
    /// <exception cref="InvalidDataException">The snapshot cannot be read.</exception>
    public bool TryRestore(SnapshotOffer offer)
    {
        if (!memory.TryRestore(offer.Snapshot, offer.Metadata.SequenceNr))
            return false;
        Seq = offer.Metadata.SequenceNr;
        return true;
    }

    /// <summary>
    /// Takes a snapshot if one is due. It is saved only after its newest event is committed, so that it contains
    /// nothing that the journal lacks.
    /// </summary>
    public void TakeIfDue(long committed)
    {
        if (_pending is null && SnapshotRule.IsDue(EventsSinceSnapshot, memory.Size))
            Take(committed);
    }

    /// <summary>Takes a snapshot although none is due, because the memory has changed without an event.</summary>
    /// <param name="committed">The sequence number of the newest committed event.</param>
    public void Take(long committed)
    {
        _pending = (memory.Head, memory.Save(NowUnixMs));
        OnEventCommitted(committed);
    }

    /// <summary>Saves the snapshot that was waiting for the commit of this event, if there is one.</summary>
    public void OnEventCommitted(long seq)
    {
        if (_pending is not { } pending || pending.Seq != seq)
            return;
        _pending = null;
        Seq = seq;
        if (pending.Content is not null)
            Save(pending.Content, seq);
    }

    /// <summary>
    /// Saves a last snapshot if that is worthwhile. The hand-over does not wait for it: if the save fails, the next
    /// owner replays more events.
    /// </summary>
    /// <param name="committed">The sequence number of the newest event. All events must be committed.</param>
    public void SaveBeforeStop(long committed)
    {
        if (SnapshotRule.IsWorthwhile(EventsSinceSnapshot, memory.Size) && memory.Save(NowUnixMs) is { } content)
            Save(content, committed);
    }

    /// <summary>
    /// Saves a snapshot. It uses Ask, because a direct reply to the entity's actor would be logged as a dead letter if
    /// that actor stops first.
    /// </summary>
    private void Save(IReplacingSnapshot content, long seq)
    {
        var metadata = new SnapshotMetadata(persistenceId, seq, time.GetUtcNow().UtcDateTime);
        snapshotStore()
            .Ask<object>(new SaveSnapshot(metadata, content), s_saveTimeout)
            .PipeTo(
                actor,
                actor,
                reply => new SnapshotSaved(reply is SaveSnapshotSuccess ? metadata.SequenceNr : 0),
                _ => new SnapshotSaved(0)
            );
    }
}
