using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>What the journal says of an entity's memory. Another node may have taken the entity over without this one knowing.</summary>
/// <param name="Committed">The entity's newest committed event when the read began.</param>
/// <param name="Snapshot">Its snapshot at that time.</param>
internal sealed record Confirmation(long Committed, long Snapshot)
    : INoSerializationVerificationNeeded,
        IDeadLetterSuppression
{
    /// <summary>The journal's newest event.</summary>
    public long Highest { get; init; }

    /// <summary>Why the journal could not be read.</summary>
    public Exception? Cause { get; init; }

    /// <summary>A restart would load the same snapshot again.</summary>
    public bool HasLostEvents => Highest < Snapshot;

    /// <param name="head">The newest event in memory, which may be uncommitted.</param>
    public bool Confirms(long head) => Highest >= Committed && Highest <= head;
}
