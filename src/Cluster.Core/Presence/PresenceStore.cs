using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Presence;

/// <summary>Stores users' statuses and last-seen times, so that they outlive a bucket's actor. Thread-safe.</summary>
/// <remarks>
/// The column <c>show</c> is the availability, <c>said</c> the status text, and <c>seen</c> the last-seen time in Unix
/// milliseconds.
/// </remarks>
internal sealed class PresenceStore
{
    public const string Table = "ac_person";

    /// <summary>
    /// The maximum number of users whose statuses a bucket loads. The most recently seen users are loaded, and the
    /// others have no status or last-seen time.
    /// </summary>
    public const int UsersMax = 20_000;

    private readonly StoreReader _reader;
    private readonly string _table;
    private readonly string _load;
    private readonly string _save;
    private readonly string _saveLastSeen;

    public PresenceStore(StoreAddress store)
    {
        _reader = new StoreReader(store);
        _table = store.Table(Table);
        _load = $"""
            SELECT user_name, show, said, seen FROM {_table}
            WHERE bucket = @bucket
            ORDER BY seen DESC LIMIT {UsersMax}
            """;
        _save = $"""
            INSERT INTO {_table}(user_name, bucket, show, said, seen) VALUES(@user, @bucket, @show, @said, @seen)
            ON CONFLICT (user_name) DO UPDATE SET show = excluded.show, said = excluded.said, seen = excluded.seen
            """;
        _saveLastSeen = $"""
            INSERT INTO {_table}(user_name, bucket, show, said, seen) VALUES(@user, @bucket, 0, '', @seen)
            ON CONFLICT (user_name) DO UPDATE SET seen = excluded.seen
            """;
    }

    /// <summary>Returns the idempotent statements that create the table and its index.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Table)}(
                    user_name TEXT PRIMARY KEY, bucket TEXT NOT NULL,
                    show INTEGER NOT NULL, said TEXT NOT NULL, seen BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Table}_bucket ON {store.Table(Table)}(bucket, seen)",
        ];

    /// <summary>Reads the statuses of a bucket's most recently seen users.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<(string User, StoredStatus Status)>> LoadAsync(string bucket) =>
        _reader.ReadAsync(new StoreStatement(_load, ("bucket", bucket)), row => (row.GetString(0), ReadStatus(row)));

    /// <summary>Reads one user's status. The list is empty if none is stored.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<StoredStatus>> FindAsync(string user) =>
        _reader.ReadAsync(
            new StoreStatement(
                $"SELECT user_name, show, said, seen FROM {_table} WHERE user_name = @user",
                ("user", user)
            ),
            ReadStatus
        );

    public StoreStatement Delete(string user) => new($"DELETE FROM {_table} WHERE user_name = @user", ("user", user));

    public StoreStatement Save(string user, StoredStatus status) =>
        new(
            _save,
            ("user", user),
            ("bucket", PresenceRegion.BucketOf(user)),
            ("show", (int)status.Show),
            ("said", status.Text),
            ("seen", status.SeenUnixMs)
        );

    /// <summary>Returns the statement that sets a user's last-seen time and keeps their status.</summary>
    public StoreStatement SaveLastSeen(string user, long atUnixMs) =>
        new(_saveLastSeen, ("user", user), ("bucket", PresenceRegion.BucketOf(user)), ("seen", atUnixMs));

    private static StoredStatus ReadStatus(DbDataReader row) =>
        new((Availability)row.GetInt32(1), row.GetString(2), row.GetInt64(3));
}
