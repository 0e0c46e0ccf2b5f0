using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Whom users have blocked, and which conversations they have hidden. Thread-safe.</summary>
internal sealed class Conversations(StoreAddress store, StoreReader reader)
{
    private const int ListedMax = 1_000;

    private readonly string _blocks = store.Table(RoomSchema.Blocks);

    /// <summary>Whom a user has blocked, by name; only <paramref name="other"/>, if that is given. A page continues <paramref name="after"/> a name.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<string>> BlockedByAsync(string user, string other = "", string after = "") => reader.ReadAsync(
        new StoreStatement(
            $"SELECT blocked FROM {_blocks} WHERE user_name = @user AND @other IN ('', blocked) AND blocked > @after ORDER BY blocked LIMIT {ListedMax}",
            ("user", user), ("other", other), ("after", after)),
        row => row.GetString(0));

    public StoreStatement Hide(string room, string user, long upTo) => new(
        $"INSERT INTO {store.Table(RoomSchema.Hidden)} VALUES(@user, @room, @upTo) ON CONFLICT (user_name, room) DO UPDATE SET up_to = excluded.up_to",
        ("user", user), ("room", RoomJournal.IdOf(room)), ("upTo", upTo));
}
