using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>
/// The table of the ids that imports have given to users of their sources. It has only a hash of a user's former id,
/// and a row for each new one, because two sources may use the same id.
/// </summary>
internal sealed class MappedUsers(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_import_user";

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    former TEXT NOT NULL, user_name TEXT NOT NULL, PRIMARY KEY(former, user_name))
                """,
        ];

    /// <summary>Returns the function that gives a source's user's ids here; null if no user was ever mapped.</summary>
    public async Task<Func<string, IEnumerable<string>>?> ReadAsync()
    {
        var rows = await reader
            .ReadAsync(new($"SELECT former, user_name FROM {_table}"), row => (row.GetString(0), row.GetString(1)))
            .ConfigureAwait(false);
        var ids = rows.ToLookup(row => row.Item1, row => row.Item2);
        return ids.Count == 0 ? null : user => ids[ArchiveCheck.HashOf(user)];
    }

    public StoreStatement Add(string former, string id) =>
        new(
            $"INSERT INTO {_table}(former, user_name) VALUES(@former, @id) ON CONFLICT DO NOTHING",
            ("former", ArchiveCheck.HashOf(former)),
            ("id", id)
        );
}
