using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Presence;

/// <summary>What people say of themselves and when they were seen last, for longer than a bucket lives. Thread-safe.</summary>
internal sealed class PresenceStore
{
    public const string Table = "ac_person";

    /// <summary>Most people whom a bucket knows; of those who were away for longest nobody remembers more than that they are.</summary>
    public const int PeopleMax = 20_000;

    private readonly StoreReader _reader;
    private readonly string _table;
    private readonly string _load;
    private readonly string _save;
    private readonly string _seen;

    public PresenceStore(StoreAddress store)
    {
        _reader = new StoreReader(store);
        _table = store.Table(Table);
        _load =
            $"SELECT user_name, show, said, seen FROM {store.Table(Table)} WHERE bucket = @bucket ORDER BY seen DESC LIMIT {PeopleMax}";
        _save = $"""
            INSERT INTO {store.Table(
                Table
            )}(user_name, bucket, show, said, seen) VALUES(@user, @bucket, @show, @said, @seen)
            ON CONFLICT (user_name) DO UPDATE SET show = excluded.show, said = excluded.said, seen = excluded.seen
            """;
        _seen =
            $"INSERT INTO {store.Table(Table)}(user_name, bucket, show, said, seen) VALUES(@user, @bucket, 0, '', @seen) ON CONFLICT (user_name) DO UPDATE SET seen = excluded.seen";
    }

    /// <summary>Statements that make what is missing and leave what is there.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(user_name TEXT PRIMARY KEY, bucket TEXT NOT NULL, show INTEGER NOT NULL, said TEXT NOT NULL, seen BIGINT NOT NULL)",
            $"CREATE INDEX IF NOT EXISTS {Table}_bucket ON {store.Table(Table)}(bucket, seen)",
        ];

    /// <summary>All that is kept of a bucket's people.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<(string User, PresenceSaid Said)>> LoadAsync(string bucket) =>
        _reader.ReadAsync(new StoreStatement(_load, ("bucket", bucket)), row => (row.GetString(0), SaidOf(row)));

    /// <summary>What is kept of one user, or nothing.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<PresenceSaid>> FindAsync(string user) =>
        _reader.ReadAsync(
            new StoreStatement(
                $"SELECT user_name, show, said, seen FROM {_table} WHERE user_name = @user",
                ("user", user)
            ),
            SaidOf
        );

    public StoreStatement Delete(string user) => new($"DELETE FROM {_table} WHERE user_name = @user", ("user", user));

    public StoreStatement Save(string user, PresenceSaid said) =>
        new(
            _save,
            ("user", user),
            ("bucket", PresenceRegion.BucketOf(user)),
            ("show", (int)said.Show),
            ("said", said.Text),
            ("seen", said.SeenUnixMs)
        );

    /// <summary>He was there until then; what he says of himself stays.</summary>
    public StoreStatement Seen(string user, long atUnixMs) =>
        new(_seen, ("user", user), ("bucket", PresenceRegion.BucketOf(user)), ("seen", atUnixMs));

    private static PresenceSaid SaidOf(DbDataReader row) =>
        new((Availability)row.GetInt32(1), row.GetString(2), row.GetInt64(3));
}
