namespace ActorCluster.ChatRooms;

/// <summary>A member of a room.</summary>
/// <param name="User">The user's id.</param>
/// <param name="Since">The sequence number of the user's join.</param>
/// <param name="Role">The user's role in the room.</param>
internal sealed record RoomMember(string User, long Since, RoomRole Role = RoomRole.Member);

/// <summary>A change of a user's membership or invitation, which updates their list of rooms.</summary>
/// <param name="User">The user's id. The empty id means that all users are removed.</param>
/// <param name="Since">
/// The sequence number of the user's join; 0 if the user is invited; negative if they are neither a member nor invited.
/// </param>
/// <param name="Role">The user's role in the room.</param>
internal readonly record struct MemberChange(string User, long Since, RoomRole Role = RoomRole.Member)
{
    /// <summary>Creates the change that removes the room from a user's list.</summary>
    public static MemberChange Gone(string user) => new(user, -1);

    public bool IsGone => Since < 0;

    /// <summary>If all users are removed: the users who had the room in their list. Otherwise null.</summary>
    public IReadOnlyList<string>? Affected { get; init; }
}
