namespace ActorCluster.Client;

/// <summary>A room that the user is in or invited to, as <see cref="ClusterClient.RoomsAsync"/> lists it.</summary>
/// <param name="Room">
/// The room's address, which all methods accept. <see cref="RoomAddress"/> extracts its kind and name.
/// </param>
public sealed record OwnRoom(string Room)
{
    /// <summary>The display title; empty if the room has none.</summary>
    public string Title { get; init; } = "";

    /// <summary>The type that the application has assigned to the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// The user's role: <c>owner</c>, <c>moderator</c>, <c>member</c> or <c>guest</c>; empty if the room has no roles.
    /// </summary>
    public string Role { get; init; } = "";

    /// <summary>Whether the user is invited and has not joined yet.</summary>
    public bool IsInvited { get; init; }

    /// <summary>The sequence number of the user's join.</summary>
    public long Since { get; init; }

    /// <summary>The room's newest sequence number.</summary>
    public long Head { get; init; }

    /// <summary>
    /// The sequence number up to which the user has read (<see cref="ClusterClient.MarkReadAsync"/>).
    /// </summary>
    public long Read { get; init; }

    /// <summary>The number of messages after <see cref="Read"/>, without the user's own and deleted ones.</summary>
    public int Unread { get; init; }

    /// <summary>How many of the unread messages mention the user.</summary>
    public int Mentions { get; init; }

    /// <summary>
    /// The time of the room's last activity, by the server's clock; null if the server does not report it.
    /// </summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>The level that <see cref="ClientInbox.SetNotifyAsync"/> has set.</summary>
    public string Notify { get; init; } = "default";

    /// <summary>The end of the room's mute, which may have passed; null for none.</summary>
    public DateTimeOffset? MutedUntil { get; init; }

    /// <summary>From <see cref="ClientInbox.RoomsAsync"/>: a preview of the newest message; null for none.</summary>
    public RoomItem? LastMessage { get; init; }
}

/// <summary>A member of a room.</summary>
/// <param name="User">The user's id, not the display name.</param>
/// <param name="Role">
/// <c>owner</c>, <c>moderator</c>, <c>member</c> or <c>guest</c>; empty if the room has no roles.
/// </param>
public sealed record RoomMember(string User, string Role);

/// <summary>
/// A page of the user's rooms. If there are several pages, the rooms that the user has joined fill the first pages, and
/// the invitations follow.
/// </summary>
/// <param name="Rooms">Up to 1,000, the most recently active first.</param>
/// <param name="After">The cursor for the next page; 0 if this is the last page.</param>
public sealed record OwnRoomsPage(IReadOnlyList<OwnRoom> Rooms, long After);
