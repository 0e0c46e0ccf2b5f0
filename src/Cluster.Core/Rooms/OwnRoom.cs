namespace ActorCluster.ChatRooms;

/// <summary>A room in the list of somebody's own.</summary>
/// <param name="Room">Its name, as all calls take it.</param>
/// <param name="Since">Sequence of his join; 0: he is invited.</param>
/// <param name="Role">What he may do there.</param>
public sealed record OwnRoom(string Room, long Since, RoomRole Role)
{
    /// <summary>What it is shown as; empty: its name.</summary>
    public string Title { get; init; } = "";

    /// <summary>Sequence of its newest event.</summary>
    public long Head { get; init; }

    /// <summary>Up to where he has read.</summary>
    public long Read { get; init; }

    /// <summary>How many messages were said behind that.</summary>
    public long Unread { get; init; }

    /// <summary>When something happened there last.</summary>
    public DateTimeOffset At { get; init; }
}
