using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Reads and writes the tables of blocked users and hidden conversations. Thread-safe.</summary>
internal sealed class Conversations(StoreAddress store, StoreReader reader)
{
    /// <summary>The maximum number of users in a page of <see cref="BlockedByAsync"/>.</summary>
    private const int ListedMax = 1_000;

    private readonly string _blocks = store.Table(RoomSchema.Blocks);
    private readonly string _formerIds = store.Table(RoomSchema.FormerIds);
    private readonly string _hidden = store.Table(RoomSchema.Hidden);

    /// <summary>
    /// Returns a page of the users whom a user has blocked, ordered by name and starting <paramref name="after"/> a
    /// name. If <paramref name="other"/> is given, only that user is checked. Otherwise their
    /// former ids are listed too.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> BlockedByAsync(string user, string other = "", string after = "") =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT blocked FROM {_blocks}
                WHERE user_name = @user {(other.Length == 0 ? "" : "AND blocked = @other")} AND blocked > @after
                UNION SELECT former FROM {_blocks} b JOIN {_formerIds} f ON f.user_name = b.blocked
                WHERE b.user_name = @user AND @other = '' AND former > @after
                ORDER BY blocked LIMIT {ListedMax}
                """,
                ("user", user),
                ("other", other),
                ("after", after)
            ),
            row => row.GetString(0)
        );

    /// <summary>Returns the users who have blocked a user.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> BlockersOfAsync(string user) =>
        reader.ReadAsync(
            new StoreStatement($"SELECT user_name FROM {_blocks} WHERE blocked = @user", ("user", user))
            {
                IsLookup = true,
                ForcesIndex = true,
            },
            row => row.GetString(0)
        );

    /// <summary>
    /// Returns the SQL condition that <c>@user</c> has blocked the other user of the conversation whose persistence id
    /// is the expression <paramref name="id"/>.
    /// </summary>
    public static string IsWithBlockedUser(StoreAddress store, string id)
    {
        var blocks = store.Table(RoomSchema.Blocks);
        return $"""
            {id} IN (
                SELECT 'direct/' || user_name || '{RoomKey.UserSeparator}' || blocked FROM {blocks} WHERE user_name = @user
                UNION ALL
                SELECT 'direct/' || blocked || '{RoomKey.UserSeparator}' || user_name FROM {blocks} WHERE user_name = @user)
            """;
    }

    /// <summary>
    /// Returns the SQL condition that <c>@user</c> has hidden the conversation whose persistence id is the expression
    /// <paramref name="id"/>, and that no message was posted since, or has ended its stream.
    /// </summary>
    public static string IsHidden(StoreAddress store, string id) =>
        $"""
            EXISTS (
                SELECT 1 FROM {store.Table(RoomSchema.Hidden)} hidden
                WHERE hidden.user_name = @user AND hidden.room = {id} AND (
                    SELECT sequence_number FROM {store.Table(JournalSchema.Journal)}
                    WHERE persistence_id = hidden.room AND sequence_number > hidden.up_to
                        AND manifest = '{RoomWire.Message}'
                    ORDER BY sequence_number LIMIT 1) IS NULL AND (
                    SELECT ended FROM {store.Table(RoomSchema.StreamEnds)}
                    WHERE room = hidden.room AND ended > hidden.up_to ORDER BY ended LIMIT 1) IS NULL)
            """;

    /// <summary>Returns the users who hid a conversation before the event with this sequence number.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> UsersWhoHidAsync(string room, long before = long.MaxValue) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT user_name FROM {_hidden}
                WHERE user_name IN (@one, @other) AND room = @room AND up_to < @before
                """,
                ("one", RoomKey.UsersOf(room)[0]),
                ("other", RoomKey.UsersOf(room)[^1]),
                ("room", RoomJournal.IdOf(room)),
                ("before", before)
            ),
            row => row.GetString(0)
        );

    /// <summary>Puts a conversation back on the list of a user who hid it before an event.</summary>
    public StoreStatement Show(string room, string user, long before = long.MaxValue) =>
        new(
            $"DELETE FROM {_hidden} WHERE user_name = @user AND room = @room AND up_to < @before",
            ("user", user),
            ("room", RoomJournal.IdOf(room)),
            ("before", before)
        );

    /// <summary>Hides a conversation from a user's list until it has a message after <paramref name="upTo"/>.</summary>
    public StoreStatement Hide(string room, string user, long upTo) =>
        new(
            $"""
            INSERT INTO {_hidden} AS h(user_name, room, up_to) VALUES(@user, @room, @upTo)
            ON CONFLICT (user_name, room) DO UPDATE SET up_to = excluded.up_to WHERE h.up_to < excluded.up_to
            """,
            ("user", user),
            ("room", RoomJournal.IdOf(room)),
            ("upTo", upTo)
        );
}
