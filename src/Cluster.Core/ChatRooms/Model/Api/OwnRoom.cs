namespace ActorCluster.ChatRooms;

/// <summary>An entry in a user's list of rooms.</summary>
/// <param name="Room">The room's name, in the form that can be passed to other calls.</param>
/// <param name="Since">The sequence number of the user's join; 0 if they are only invited.</param>
/// <param name="Role">The user's role in the room.</param>
public sealed record OwnRoom(string Room, long Since, RoomRole Role)
{
    /// <summary>The display title; if it is empty, the room's name is used.</summary>
    public string Title { get; init; } = "";

    /// <summary>The application's type of the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The sequence number of the room's newest event.</summary>
    public long Head { get; init; }

    /// <summary>The sequence number up to which the user has read.</summary>
    public long Read { get; init; }

    /// <summary>
    /// The number of messages after the user's read position, without their own and deleted ones.
    /// </summary>
    public long Unread { get; init; }

    /// <summary>How many of the unread messages mention the user by <c>@id</c> or <c>@display name</c>.</summary>
    public int Mentions { get; init; }

    /// <summary>The time of the last activity in the room.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Of which messages the user wants to be notified.</summary>
    public NotifyLevel Notify { get; init; }

    /// <summary>The user is notified of no message from before this time, which may have passed; null for none.</summary>
    public DateTimeOffset? MutedUntil { get; init; }

    /// <summary>
    /// The newest message that the user may read, without its data and reactions, and with its text cut to 200
    /// characters. It may be a deleted one. It is null if there is none, and unless the list is from <c>InboxOfAsync</c>.
    /// </summary>
    public RoomEntry? LastMessage => Last is null ? null : RoomEntry.From(Last);

    internal RoomItem? Last { get; init; }

    /// <summary>The first event that members may read; 0 if the kind of room decides.</summary>
    internal long ReadsFrom { get; init; }
}
