namespace ActorCluster.Client;

/// <summary>
/// The position up to which the user has read a room on another device, with the remaining unread counts.
/// </summary>
public sealed class ReadPosition
{
    /// <summary>The room, as <see cref="OwnRoom.Room"/> names it.</summary>
    public string Room { get; init; } = "";

    /// <summary>
    /// The sequence number up to which the user has read. If you already know this position or a later one, ignore the
    /// notification.
    /// </summary>
    public long Read { get; init; }

    /// <summary>The sequence number of the newest item that the counts include.</summary>
    public long Head { get; init; }

    /// <inheritdoc cref="OwnRoom.Unread" />
    public int Unread { get; init; }

    /// <inheritdoc cref="OwnRoom.Mentions" />
    public int Mentions { get; init; }
}
