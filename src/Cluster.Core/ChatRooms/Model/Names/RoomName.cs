namespace ActorCluster.ChatRooms;

/// <summary>
/// Builds and parses the names of private rooms and direct conversations, for all calls that take a room. A public room
/// is addressed by its plain name.
/// </summary>
public static class RoomName
{
    /// <summary>Returns the name of a room for invited users.</summary>
    /// <param name="id">
    /// The room's id, of 1 to 64 user-perceived characters. Use a random id, because anyone who guesses it could try to
    /// join.
    /// </param>
    /// <exception cref="ArgumentException">The value is invalid.</exception>
    public static string Private(string id) =>
        RoomKey.Private(
            ChatNames.TryNormalize(id)
                ?? throw new ArgumentException(
                    $"'{id}' cannot be the id of a private room; "
                        + $"use 1 to {ChatNames.CharactersMax} characters, of which at least one is visible.",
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
    /// Returns the ids of both users of a direct conversation, or one id for a conversation with oneself. For other
    /// rooms the list is empty.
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
