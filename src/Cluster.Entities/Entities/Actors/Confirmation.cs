using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// The result of reading the journal to confirm that an entity's memory is current. Another node may have taken the
/// entity over without this node knowing.
/// </summary>
/// <param name="Committed">The sequence number of the entity's newest committed event when the read began.</param>
/// <param name="Snapshot">The sequence number of the entity's newest snapshot when the read began; 0 for none.</param>
internal sealed record Confirmation(long Committed, long Snapshot)
    : INoSerializationVerificationNeeded,
        IDeadLetterSuppression
{
    /// <summary>The sequence number of the entity's newest event in the journal.</summary>
    public long Highest { get; init; }

    /// <summary>Why the journal could not be read; null if the read succeeded.</summary>
    public Exception? Cause { get; init; }

    /// <summary>
    /// Whether the journal ends before the snapshot. A restart cannot fix that, because it would load the same
    /// snapshot.
    /// </summary>
    public bool HasLostEvents => Highest < Snapshot;

    /// <summary>Returns whether the journal has all committed events, and none beyond those in memory.</summary>
    /// <param name="head">The sequence number of the newest event in memory, which may be uncommitted.</param>
    public bool Confirms(long head) => Highest >= Committed && Highest <= head;
}
