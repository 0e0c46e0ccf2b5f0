using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The tables by which rooms are listed and found by their users. Most of their rows change in the same commit as the
/// events that they reflect. They identify a room by its persistence id.
/// </summary>
internal static class RoomSchema
{
    /// <summary>
    /// One row for each user and room. <c>since</c> is the sequence number of the user's join, and <c>read_to</c> their
    /// read position. For an invited user, <c>since</c> is 0 and <c>read_to</c> is the sequence number of the
    /// invitation's event.
    /// </summary>
    public const string Members = "ac_member";

    /// <summary>The display titles and topics of rooms.</summary>
    public const string Titles = "ac_room_title";

    /// <summary>The application's type and data of rooms.</summary>
    public const string Data = "ac_room_data";

    /// <summary>The display names that users signed in with, if these differ from their ids.</summary>
    public const string DisplayNames = "ac_display_name";

    /// <summary>
    /// The users whom each user has blocked. The conversation's actor enforces a block; this copy serves invitations
    /// and lists.
    /// </summary>
    public const string Blocks = "ac_block";
    public const string FormerIds = "ac_former_id";

    /// <summary>
    /// Conversations that a user has left. They are not listed until the user joins, or they have a message after
    /// <c>up_to</c>.
    /// </summary>
    public const string Hidden = "ac_hidden";

    /// <summary>Where streamed messages began and ended.</summary>
    public const string StreamEnds = "ac_stream_end";

    /// <summary>The second migration: custom data, display names and feed cursors.</summary>
    public static IReadOnlyList<string> ForApplications(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Data)}(
                    room TEXT PRIMARY KEY, type TEXT NOT NULL, data TEXT NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(DisplayNames)}(
                    user_name TEXT PRIMARY KEY, display_name TEXT NOT NULL)
                """,
            FeedCursorTable.Statement(store),
        ];

    /// <summary>The third migration: blocks and hidden conversations.</summary>
    public static IReadOnlyList<string> ForConversations(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Blocks)}(
                    user_name TEXT NOT NULL, blocked TEXT NOT NULL, PRIMARY KEY(user_name, blocked))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Hidden)}(
                    user_name TEXT NOT NULL, room TEXT NOT NULL, up_to BIGINT NOT NULL, PRIMARY KEY(user_name, room))
                """,
        ];

    /// <summary>The fourth migration: an index that finds who has blocked a user.</summary>
    public static IReadOnlyList<string> ForBlockers(StoreAddress store) =>
        [$"CREATE INDEX IF NOT EXISTS {Blocks}_blocked ON {store.Table(Blocks)}(blocked)"];

    /// <summary>The first migration: members and titles. It creates only the tables that are missing.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Members)}(
                    user_name TEXT NOT NULL, room TEXT NOT NULL, since BIGINT NOT NULL, role INTEGER NOT NULL,
                    read_to BIGINT NOT NULL, PRIMARY KEY(user_name, room))
                """,
            $"CREATE INDEX IF NOT EXISTS {Members}_room ON {store.Table(Members)}(room, user_name)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Titles)}(
                    room TEXT PRIMARY KEY, title TEXT NOT NULL, topic TEXT NOT NULL)
                """,
        ];
}
