using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Tables that make rooms findable by their people. They change with the events of which they tell. Rooms stand there under the ids of their journals.</summary>
internal static class RoomSchema
{
    /// <summary>One row for each person and room; <c>since</c> is 0 for who is invited.</summary>
    public const string Members = "ac_member";

    /// <summary>What rooms are shown as, where that is not their name.</summary>
    public const string Titles = "ac_room_title";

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
