using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>Somebody in a room.</summary>
/// <param name="User">Who.</param>
/// <param name="Since">Sequence of his join.</param>
/// <param name="Role">What he may do.</param>
internal sealed record RoomMember(string User, long Since, RoomRole Role = RoomRole.Member);

/// <summary>How somebody stands to a room from now on, for the list of his own rooms.</summary>
/// <param name="User">Who; empty: everybody, who is gone.</param>
/// <param name="Since">Sequence of his join; 0: he is invited; below: he is neither.</param>
/// <param name="Role">What he may do.</param>
internal readonly record struct MemberChange(string User, long Since, RoomRole Role = RoomRole.Member)
{
    /// <summary>The room is none of his any more.</summary>
    public static MemberChange Gone(string user) => new(user, -1);

    public bool IsGone => Since < 0;

    /// <summary>With the empty user, who stands for all: those who had the room in their list.</summary>
    public IReadOnlyList<string>? Affected { get; init; }
}
