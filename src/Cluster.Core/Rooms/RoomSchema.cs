using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Tables that make rooms findable by their people. They change with the events of which they tell. Rooms stand there under the ids of their journals.</summary>
internal static class RoomSchema
{
    /// <summary>One row for each person and room; for an invited user, <c>since</c> is 0 and <c>read_to</c> is the invitation's event.</summary>
    public const string Members = "ac_member";

    /// <summary>What rooms are shown as, where that is not their name.</summary>
    public const string Titles = "ac_room_title";

    /// <summary>The application's type and data of rooms.</summary>
    public const string Data = "ac_room_data";

    /// <summary>The names that users signed in with, where these are not their ids.</summary>
    public const string DisplayNames = "ac_display_name";

    /// <summary>Who has blocked whom. The conversation enforces it; this copy is for invitations and lists.</summary>
    public const string Blocks = "ac_block";

    /// <summary>Conversations that a user has left. They are not listed until the user joins, or they have a message after <c>up_to</c>.</summary>
    public const string Hidden = "ac_hidden";

    /// <summary>One row for each feed handler: the <c>ordering</c> of the journal up to which it has handled all events.</summary>
    public const string FeedCursors = "ac_feed_cursor";

    /// <summary>A feed handler that has not run for so long no longer holds back the retention.</summary>
    public static readonly TimeSpan FeedAbandonedAfter = TimeSpan.FromDays(7);

    /// <summary>The condition that a row of <see cref="FeedCursors"/> is not abandoned.</summary>
    public static string IsFeedInUse(StoreAddress store) =>
        $"seen_at > {store.Sql.NowMs} - {(long)FeedAbandonedAfter.TotalMilliseconds}";

    /// <summary>The condition that all feed handlers have had a row of the journal.</summary>
    public static string IsFed(StoreAddress store) =>
        $"""
            ordering <= coalesce(
                (SELECT min(position) FROM {store.Table(FeedCursors)} WHERE {IsFeedInUse(store)}),
                {long.MaxValue})
            """;

    /// <summary>The second migration.</summary>
    public static IReadOnlyList<string> ForApplications(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Data)}(room TEXT PRIMARY KEY, type TEXT NOT NULL, data TEXT NOT NULL)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(DisplayNames)}(user_name TEXT PRIMARY KEY, display_name TEXT NOT NULL)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(FeedCursors)}(name TEXT PRIMARY KEY, position BIGINT NOT NULL, seen_at BIGINT NOT NULL)",
        ];

    /// <summary>The third migration.</summary>
    public static IReadOnlyList<string> ForConversations(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Blocks)}(user_name TEXT NOT NULL, blocked TEXT NOT NULL, PRIMARY KEY(user_name, blocked))",
            $"CREATE TABLE IF NOT EXISTS {store.Table(Hidden)}(user_name TEXT NOT NULL, room TEXT NOT NULL, up_to BIGINT NOT NULL, PRIMARY KEY(user_name, room))",
        ];

    /// <summary>Statements that make what is missing and leave what is there.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Members)}(
                    user_name TEXT NOT NULL, room TEXT NOT NULL, since BIGINT NOT NULL, role INTEGER NOT NULL, read_to BIGINT NOT NULL, PRIMARY KEY(user_name, room))
                """,
            $"CREATE INDEX IF NOT EXISTS {Members}_room ON {store.Table(Members)}(room, user_name)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(Titles)}(room TEXT PRIMARY KEY, title TEXT NOT NULL, topic TEXT NOT NULL)",
        ];
}
