using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Where a client asks a stream to begin.</summary>
/// <param name="After">The last sequence number that it has seen, <see cref="Now"/> or <see cref="OwnJoin"/>.</param>
/// <param name="At">The time of that item, by which a node notices that the database has gone back; 0 if unknown.</param>
internal readonly record struct StreamPosition(long After, long At = 0)
{
    public const long Now = -1;
    public const long OwnJoin = -2;

    /// <summary>The most missed items that the client wants; -1 for all.</summary>
    public long Newest { get; init; } = -1;
}

/// <summary>Where a stream begins, and what it may show.</summary>
/// <param name="Access">Of the membership that is streamed.</param>
/// <param name="After">The first item follows this sequence number.</param>
/// <param name="Rechecks"><see cref="Subscriber.Rechecks"/> before the policy was asked.</param>
internal sealed record StreamStart(RoomAccess Access, long After, int Rechecks)
{
    /// <summary>The time of the item at <see cref="After"/>; 0 if unknown.</summary>
    public long At { get; init; }

    /// <summary>What the client has after this position is not the room's history; null if all of it is.</summary>
    public StreamPosition? Rewind { get; init; }

    /// <summary>Items were left out because of <see cref="StreamPosition.Newest"/>.</summary>
    public bool Skips { get; init; }
}
