using System.Text.Json.Nodes;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The display names that the application's user directory has given to clients. Mentions are matched against these
/// copies, because the directory answers only for a signed-in caller. Thread-safe.
/// </summary>
/// <remarks>
/// A directory may give each caller another name for a user, so a new name does not replace those that are still in
/// use.
/// </remarks>
internal sealed class DirectoryNames(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_directory_name";

    private const int PerUserMax = 8;
    private const int InUseForMs = 10 * 60_000;

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    user_name TEXT NOT NULL, name TEXT NOT NULL, shown_at BIGINT NOT NULL, PRIMARY KEY(user_name, name))
                """,
        ];

    /// <summary>Returns the SQL expression for a user's names, one in each line.</summary>
    public static string Of(StoreAddress store, string user) =>
        $"coalesce((SELECT {store.Sql.Concatenate}(name, '\n') FROM {store.Table(Name)} WHERE user_name = {user}), '')";

    public Task<List<string>> ReadAsync(string user) =>
        reader.ReadAsync(new($"SELECT name FROM {_table} WHERE user_name = @user", ("user", user)), row =>
            row.GetString(0)
        );

    /// <summary>
    /// Returns the statements that record the shown names, by user id; none if nothing has changed. A person who is in
    /// no room is left out, so that the name of an erased user does not return.
    /// </summary>
    public async Task<List<StoreStatement>> ChangesAsync(
        IReadOnlyDictionary<string, string> shown,
        Bots bots,
        Action<string> onLeftOut
    )
    {
        var select = $"""
            SELECT u.id, {Of(store, "u.id")},
                (SELECT 1 FROM {store.Table(RoomSchema.Members)} WHERE user_name = u.id LIMIT 1)
            FROM {store.Sql.Rows("users", "id")} u
            """;
        var stored = await reader
            .ReadAsync(new(select, ("users", store.Sql.List(shown.Keys))) { IsLookup = true }, row =>
                (User: row.GetString(0), Names: row.GetString(1), IsInRoom: !row.IsDBNull(2))
            )
            .ConfigureAwait(false);
        var differing = stored
            .Where(row => row.Names != shown[row.User])
            .ToLookup(row => row.IsInRoom || bots.Has(row.User), row => row.User);
        foreach (var user in differing[false])
            onLeftOut(user);
        var changed = differing[true].Order(StringComparer.Ordinal).ToList();
        if (changed.Count == 0)
            return [];
        var insert = $"""
            INSERT INTO {_table}(user_name, name, shown_at)
            SELECT value->>0, value->>1, {store.Sql.NowMs} FROM {store.Sql.JsonElements("rows")} WHERE TRUE
            ON CONFLICT (user_name, name) DO UPDATE SET shown_at = excluded.shown_at
            """;
        var trim = $"""
            DELETE FROM {_table} AS d
            WHERE {store.Sql.Among("user_name", "users")} AND name NOT IN (
                SELECT name FROM {_table} WHERE user_name = d.user_name AND shown_at > {store.Sql.NowMs} - {InUseForMs}
                ORDER BY shown_at DESC LIMIT {PerUserMax})
            """;
        return
        [
            new(insert, ("rows", MentionTables.Json(changed.Select(user => new JsonArray(user, shown[user]))))),
            new(trim, ("users", store.Sql.List(changed))),
        ];
    }
}
