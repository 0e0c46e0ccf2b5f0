using ActorCluster.Rooms;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Builds and parses the names of private rooms and direct conversations, for all calls that take a room. A public room
/// is addressed by its plain name.
/// </summary>
public static class RoomName
{
    /// <summary>Returns the name of a room for invited users.</summary>
    /// <param name="id">
    /// 1 to 64 characters. Use random ones, because anyone who guesses the id could ask to join.
    /// </param>
    /// <exception cref="ArgumentException">The value is invalid.</exception>
    public static string Private(string id) =>
        RoomKey.Private(
            ChatNames.TryNormalize(id)
                ?? throw new ArgumentException(
                    $"'{id}' cannot be the id of a private room; "
                        + $"give 1 to {ChatNames.CharactersMax} characters that can be read.",
                    nameof(id)
                )
        );

    /// <summary>Returns the name of the conversation between two users. Their order does not matter.</summary>
    /// <exception cref="ArgumentException">One of the user ids is invalid.</exception>
    public static string Direct(string one, string other) =>
        RoomKey.Direct(ChatNames.ValidateUser(one), ChatNames.ValidateUser(other));

    /// <summary>Returns the kind of the room with this name.</summary>
    public static RoomKind KindOf(string room)
    {
        ArgumentNullException.ThrowIfNull(room);
        return RoomKey.KindOf(room);
    }

    /// <summary>
    /// Returns the ids of both users of a direct conversation, or the one id of a note to oneself. Other rooms have
    /// none.
    /// </summary>
    public static IReadOnlyList<string> UsersOf(string room) =>
        KindOf(room) == RoomKind.Direct ? RoomKey.UsersOf(room) : [];

    /// <summary>
    /// Returns the name of a public room or a conference, the id of a private room, or both users of a conversation
    /// with a comma between.
    /// </summary>
    public static string DisplayOf(string room) =>
        KindOf(room) == RoomKind.Direct ? string.Join(',', RoomKey.UsersOf(room)) : RoomKey.NameOf(room);
}
