using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// What has recently happened to the application's accounts. Nodes poll it, so that it reaches them during a network
/// partition too. All times are the database's. Thread-safe.
/// </summary>
internal sealed class AccountEventTable(NodeState node)
{
    public const string Changed = "changed";
    public const string SignedOut = "signed-out";

    /// <summary>The account is about to be deleted, which may fail.</summary>
    public const string Deleting = "deleting";

    /// <summary>The account is gone, and the user's erasure has not been requested yet.</summary>
    public const string Deleted = "deleted";

    private const string Name = "ac_account_event";

    private readonly string _table = node.Store.Table(Name);
    private readonly SqlDialect _sql = node.Store.Sql;
    private readonly StoreReader _reader = new(node.Store, connectionsMax: 2);

    public static IEnumerable<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    kind TEXT NOT NULL, user_name TEXT NOT NULL, session TEXT NOT NULL,
                    at BIGINT NOT NULL, keep_until BIGINT NOT NULL,
                    PRIMARY KEY(kind, user_name, session))
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_at ON {store.Table(Name)}(at)",
        ];

    public Task AddAsync(string kind, IEnumerable<string> users, TimeSpan keep, string session = "") =>
        WriteAsync(
            $"""
            INSERT INTO {_table}(kind, user_name, session, at, keep_until)
            SELECT @kind, id, @session, {_sql.NowMs}, {_sql.NowMs} + @keep
            FROM {_sql.Rows("users", "id")} users WHERE true
            ON CONFLICT(kind, user_name, session) DO UPDATE SET at = excluded.at, keep_until = excluded.keep_until
            """,
            ("kind", kind),
            ("users", _sql.List(users)),
            ("session", session),
            ("keep", (long)keep.TotalMilliseconds)
        );

    public Task RemoveAsync(string kind, string user) =>
        WriteAsync($"DELETE FROM {_table} WHERE kind = @kind AND user_name = @user", ("kind", kind), ("user", user));

    /// <summary>Removes the events whose time is over, except those of deletions.</summary>
    public Task TrimAsync() =>
        WriteAsync($"DELETE FROM {_table} WHERE kind IN ('{Changed}', '{SignedOut}') AND keep_until < {_sql.NowMs}");

    public Task<bool> IsSignedOutAsync(string user, string session) =>
        _reader.RunAsync(
            new(
                $"SELECT 1 FROM {_table} WHERE kind = '{SignedOut}' AND user_name = @user AND session = @session",
                ("user", user),
                ("session", session)
            )
            {
                IsLookup = true,
                ForcesIndex = true,
            },
            rows => rows.ReadAsync()
        );

    /// <summary>Returns the users who have an event of at most this age.</summary>
    public Task<List<string>> RecentUsersAsync(TimeSpan age) =>
        _reader.ReadAsync(
            new(
                $"SELECT DISTINCT user_name FROM {_table} WHERE at >= (SELECT {_sql.NowMs} - @age)",
                ("age", (long)age.TotalMilliseconds)
            ),
            row => row.GetString(0)
        );

    /// <summary>Returns up to 100 events of a kind, at random, so that none can hold up the others.</summary>
    public Task<List<(string User, bool IsOver)>> SampleAsync(string kind) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT user_name, keep_until < {_sql.NowMs} FROM {_table}
                WHERE kind = @kind ORDER BY random() LIMIT 100
                """,
                ("kind", kind)
            ),
            row => (row.GetString(0), row.GetBoolean(1))
        );

    private Task WriteAsync(string statement, params (string, object?)[] values) =>
        node.AdminConnection.TransactAsync(db => db.RunAsync(statement, values));
}
