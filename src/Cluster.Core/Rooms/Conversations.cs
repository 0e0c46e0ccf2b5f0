using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Whom users have blocked, and which conversations they have hidden. Thread-safe.</summary>
internal sealed class Conversations(StoreAddress store, StoreReader reader)
{
    private const int ListedMax = 1_000;

    private readonly string _blocks = store.Table(RoomSchema.Blocks);

    /// <summary>Whom a user has blocked, by name; only <paramref name="other"/>, if that is given. A page continues <paramref name="after"/> a name.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> BlockedByAsync(string user, string other = "", string after = "") =>
        reader.ReadAsync(
            new StoreStatement(
                $"SELECT blocked FROM {_blocks} WHERE user_name = @user AND @other IN ('', blocked) AND blocked > @after ORDER BY blocked LIMIT {ListedMax}",
                ("user", user),
                ("other", other),
                ("after", after)
            ),
            row => row.GetString(0)
        );

    /// <summary>The condition that the user <c>@user</c> has blocked the other user of the conversation with that journal id.</summary>
    public static string IsWithBlockedUser(StoreAddress store, string id) =>
        $"""
            {id} IN (
                SELECT 'direct/' || user_name || '{RoomKey.Between}' || blocked FROM {store.Table(
                RoomSchema.Blocks
            )} WHERE user_name = @user
                UNION ALL
                SELECT 'direct/' || blocked || '{RoomKey.Between}' || user_name FROM {store.Table(
                RoomSchema.Blocks
            )} WHERE user_name = @user)
            """;

    /// <summary>The condition that the user <c>@user</c> has hidden the conversation with that journal id, and no message has come since.</summary>
    public static string IsHidden(StoreAddress store, string id) =>
        $"""
            EXISTS (
                SELECT 1 FROM {store.Table(RoomSchema.Hidden)} hidden
                WHERE hidden.user_name = @user AND hidden.room = {id} AND (
                    SELECT sequence_number FROM {store.Table(JournalSchema.Journal)}
                    WHERE persistence_id = hidden.room AND sequence_number > hidden.up_to AND manifest = '{RoomWire.Message}'
                    ORDER BY sequence_number LIMIT 1) IS NULL)
            """;

    /// <summary>The users who hid a conversation before an event.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> HidersAsync(string room, long before = long.MaxValue) =>
        reader.ReadAsync(
            new StoreStatement(
                $"SELECT user_name FROM {store.Table(RoomSchema.Hidden)} WHERE user_name IN (@one, @other) AND room = @room AND up_to < @before",
                ("one", RoomKey.PeopleOf(room)[0]),
                ("other", RoomKey.PeopleOf(room)[^1]),
                ("room", RoomJournal.IdOf(room)),
                ("before", before)
            ),
            row => row.GetString(0)
        );

    /// <summary>Puts a conversation back on the list of a user who hid it before an event.</summary>
    public StoreStatement Show(string room, string user, long before = long.MaxValue) =>
        new(
            $"DELETE FROM {store.Table(RoomSchema.Hidden)} WHERE user_name = @user AND room = @room AND up_to < @before",
            ("user", user),
            ("room", RoomJournal.IdOf(room)),
            ("before", before)
        );

    public StoreStatement Hide(string room, string user, long upTo) =>
        new(
            $"INSERT INTO {store.Table(RoomSchema.Hidden)} VALUES(@user, @room, @upTo) ON CONFLICT (user_name, room) DO UPDATE SET up_to = excluded.up_to",
            ("user", user),
            ("room", RoomJournal.IdOf(room)),
            ("upTo", upTo)
        );
}
