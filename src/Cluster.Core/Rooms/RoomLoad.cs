using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>An event or a snapshot, not decoded yet.</summary>
internal readonly record struct StoredRow(long Seq, string Manifest, byte[] Bytes);

/// <summary>What a room asks of <see cref="RoomLoader"/>. The room gets it back as a message, filled in.</summary>
/// <param name="id">The room's in the journal.</param>
/// <param name="room">Its actor.</param>
internal sealed class RoomLoad(string id, IActorRef room) : INoSerializationVerificationNeeded, IDeadLetterSuppression
{
    public string Id => id;

    /// <summary>The newest event's number. A room that reads on gives it, and no snapshot is looked for then.</summary>
    public long? Highest { get; set; }

    /// <summary>The events are read behind this one.</summary>
    public long After { get; set; }

    public StoredRow? Snapshot { get; set; }

    /// <summary>The oldest event of a room that has a snapshot, and when it was written.</summary>
    public (long Seq, DateTimeOffset At)? Oldest { get; set; }

    /// <summary>In any order.</summary>
    public List<StoredRow> Rows { get; } = [];

    public Exception? Failure { get; private set; }

    /// <summary>How many events are to be read.</summary>
    public int Events => (int)Math.Clamp(Highest.GetValueOrDefault() - After, 0, RoomLoader.EventsPerLoad);

    public bool IsTaken { get; set; }

    public bool HasEnded { get; private set; }

    public void End(Exception? failure = null)
    {
        (Failure, HasEnded) = (failure, true);
        room.Tell(this, ActorRefs.NoSender);
    }
}
