namespace ActorCluster.Storage;

/// <summary>What a database session is for, and the limits that follow from it.</summary>
/// <param name="Name">The application name that <c>pg_stat_activity</c> shows.</param>
/// <param name="ConnectSeconds">The timeout for opening the session.</param>
/// <param name="StatementSeconds">The timeout of one statement; 0 for no limit.</param>
/// <param name="Settings">PostgreSQL settings for the session, as <c>name=value</c>, separated by spaces.</param>
internal sealed record SessionKind(string Name, int ConnectSeconds, int StatementSeconds, string Settings)
{
    /// <summary>
    /// Makes the server end a session, and release its locks, about 5 s after the client has vanished.
    /// </summary>
    private const string DetectLostClient =
        "tcp_keepalives_idle=2 tcp_keepalives_interval=1 tcp_keepalives_count=3 tcp_user_timeout=5000";
    private const string Unlimited = "statement_timeout=0 lock_timeout=0 transaction_timeout=0";

    /// <summary>Short statements. The server's timeouts keep a paused node from blocking others.</summary>
    public static readonly SessionKind ShortStatements = new(
        "actorcluster node",
        3,
        3,
        $"statement_timeout=2500 lock_timeout=2000 idle_in_transaction_session_timeout=2000 {DetectLostClient}"
    );

    /// <summary>Database heartbeats and renewals of controller terms, which must not wait for other work.</summary>
    public static readonly SessionKind Renewals = ShortStatements with { Name = "actorcluster renewals" };

    /// <summary>Renewals of leases, which must not wait either. Few nodes have leases, so none is reserved.</summary>
    public static readonly SessionKind LeaseRenewals = ShortStatements with { Name = "actorcluster lease renewals" };

    /// <summary>
    /// Writes: the journal's group commits, Data Protection keys, the sample's accounts, and migrations on SQLite.
    /// </summary>
    public static readonly SessionKind Writer = new(
        "actorcluster journal",
        3,
        10,
        "lock_timeout=8000 idle_in_transaction_session_timeout=10000"
    );

    /// <summary>Migrations. A node that is paused during one blocks the others for at most a minute.</summary>
    public static readonly SessionKind Schema = new(
        "actorcluster schema",
        3,
        0,
        $"{Unlimited} idle_in_transaction_session_timeout=60000 {DetectLostClient}"
    );

    /// <summary>Backups, restores and checks, which take as long as they need.</summary>
    public static readonly SessionKind Bulk = new(
        "actorcluster tool",
        15,
        0,
        $"{Unlimited} idle_in_transaction_session_timeout=0"
    );

    /// <summary>
    /// Holds the lock that shows other nodes that a lease holder's process is alive; see <c>LivenessLock</c>. The
    /// server keeps a silent session for about two hours, because a network partition must not look like the end of the
    /// holder's process.
    /// </summary>
    public static readonly SessionKind LeaseLock = new(
        "actorcluster leases",
        3,
        3,
        "tcp_keepalives_idle=60 tcp_keepalives_interval=120 tcp_keepalives_count=60 tcp_user_timeout=0"
    )
    {
        UsesKeepAlive = false,
    };

    /// <summary>Finds out whether a PostgreSQL server accepts writes, or further connections.</summary>
    public static readonly SessionKind HostProbe = new("actorcluster probe", 3, 3, "");

    /// <summary>
    /// Reads through the connection pool. The timeouts here are unused; those of the connection string apply.
    /// </summary>
    public static readonly SessionKind Pooled = new("", 0, 0, "");

    /// <summary>A second pool, so that the application's own queries cannot hold up the node's.</summary>
    public static readonly SessionKind Application = Pooled with { Name = "actorcluster application" };

    public bool IsPooled => this == Pooled || this == Application;

    /// <summary>Whether the client sends TCP keep-alives.</summary>
    public bool UsesKeepAlive { get; private init; } = true;

    /// <summary>A pool keeps its idle sessions.</summary>
    public static (string Name, string ValueSql) NoIdleTimeout => ("idle_session_timeout", "'0'");

    /// <summary>
    /// With <c>off</c>, a crash of the server loses acknowledged commits. Every other value stays, because it is the
    /// operator's choice of what to wait for on standbys.
    /// </summary>
    private static (string Name, string ValueSql) DurableCommits =>
        ("synchronous_commit", "coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on')");

    /// <summary>Returns a statement that changes a session's settings, and skips those that the server lacks.</summary>
    public static string SetStatement(IEnumerable<(string Name, string ValueSql)> settings) =>
        $"""
            SELECT set_config(name, value, false)
            FROM (VALUES {string.Join(
                ", ",
                settings.Select(one => $"('{one.Name}', {one.ValueSql})")
            )}) settings(name, value)
            WHERE current_setting(name, true) IS NOT NULL
            """;

    /// <summary>The first statement of a PostgreSQL session.</summary>
    public string SetupStatement(string schema) =>
        SetStatement([
            ("search_path", $"'{schema}'"),
            ("default_transaction_isolation", "'read committed'"),
            NoIdleTimeout,
            DurableCommits,
            .. Settings
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(setting => setting.Split('='))
                .Select(pair => (pair[0], $"'{pair[1]}'")),
        ]);
}
