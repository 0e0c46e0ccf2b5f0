using ActorCluster.ChatRooms;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// The ids under which users were imported before a later import mapped them. What those ids wrote is the users' own:
/// erasures, exports, removals and blocks cover it.
/// </summary>
internal sealed class FormerIds(StoreAddress store, StoreReader reader)
{
    public const string Name = RoomSchema.FormerIds;

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    user_name TEXT NOT NULL, former TEXT NOT NULL, PRIMARY KEY(user_name, former))
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_former ON {store.Table(Name)}(former)",
        ];

    public static StoreStatement Add(StoreAddress store, string former, string user) =>
        new(
            $"INSERT INTO {store.Table(Name)}(user_name, former) VALUES(@user, @former) ON CONFLICT DO NOTHING",
            ("user", user),
            ("former", former)
        );

    public static StoreStatement Remove(StoreAddress store, string former, string user) =>
        new(
            $"DELETE FROM {store.Table(Name)} WHERE user_name = @user AND former = @former",
            ("user", user),
            ("former", former)
        );

    /// <summary>
    /// Returns a user's former ids. One that has joined or written here is somebody's own, and is left out.
    /// </summary>
    public async Task<List<string>> OfAsync(string user)
    {
        var select = new StoreStatement(
            $"SELECT former FROM {store.Table(Name)} WHERE user_name = @user",
            ("user", user)
        );
        List<string> ids = [];
        foreach (var id in await reader.ReadAsync(select, row => row.GetString(0)).ConfigureAwait(false))
        {
            if (await IsOnlyImportedAsync(id).ConfigureAwait(false))
                ids.Add(id);
        }
        return ids;
    }

    private async Task<bool> IsOnlyImportedAsync(string id)
    {
        var rows = new UserRows(store, reader, id);
        var (position, isImported) = (0L, false);
        while (await rows.NextAsync(position).ConfigureAwait(false) is var (found, reached))
        {
            var own = found.Select(row => row.Stored).Where(stored => stored.Event.User == id).ToList();
            if (own.Exists(stored => stored is { Import: null, Event: SaidEvent or JoinedEvent or CreatedEvent }))
                return false;
            isImported |= own.Count > 0;
            position = reached;
        }
        return isImported;
    }
}
