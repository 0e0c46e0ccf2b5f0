namespace ActorCluster.Storage;

/// <summary>What a database session is for, and the limits that follow from it.</summary>
/// <param name="Name">Shown in <c>pg_stat_activity</c>.</param>
/// <param name="ConnectSeconds">How long opening it may take.</param>
/// <param name="StatementSeconds">How long the answer to a statement is awaited; 0 for no limit.</param>
/// <param name="Settings">Of PostgreSQL, as <c>name=value</c>, separated by spaces.</param>
internal sealed record SessionKind(string Name, int ConnectSeconds, int StatementSeconds, string Settings)
{
    private const string NoticesLoss =
        "tcp_keepalives_idle=2 tcp_keepalives_interval=1 tcp_keepalives_count=3 tcp_user_timeout=5000";
    private const string Unlimited = "statement_timeout=0 lock_timeout=0 transaction_timeout=0";

    /// <summary>Heartbeats, renewals and other short statements. The server ends what a frozen node holds up.</summary>
    public static readonly SessionKind Prompt = new(
        "actorcluster node",
        3,
        3,
        $"statement_timeout=2500 lock_timeout=2000 idle_in_transaction_session_timeout=2000 {NoticesLoss}"
    );

    /// <summary>The journal's group commits.</summary>
    public static readonly SessionKind Writer = new(
        "actorcluster journal",
        3,
        10,
        "lock_timeout=8000 idle_in_transaction_session_timeout=10000"
    );

    /// <summary>Migrations. A node that is frozen in one holds up the others for a minute at most.</summary>
    public static readonly SessionKind Schema = new(
        "actorcluster schema",
        3,
        0,
        $"{Unlimited} idle_in_transaction_session_timeout=60000 {NoticesLoss}"
    );

    /// <summary>Backups, restores and checks, which take as long as they need.</summary>
    public static readonly SessionKind Bulk = new(
        "actorcluster tool",
        15,
        0,
        $"{Unlimited} idle_in_transaction_session_timeout=0"
    );

    /// <summary>Holds the lock of leases. It is not probed for hours, since a network partition must not look like the end of its process.</summary>
    public static readonly SessionKind LeaseLock = new(
        "actorcluster leases",
        3,
        3,
        "tcp_keepalives_idle=60 tcp_keepalives_interval=120 tcp_keepalives_count=60 tcp_user_timeout=0"
    )
    {
        IsProbed = false,
    };

    /// <summary>Asks one of several hosts whether it takes writes.</summary>
    public static readonly SessionKind HostProbe = new("actorcluster probe", 3, 3, "");

    /// <summary>Reads. Only its settings count; the timeouts are those of the connection string.</summary>
    public static readonly SessionKind Pooled = new("", 0, 0, "");

    /// <summary>Whether this end sends TCP keep-alives.</summary>
    public bool IsProbed { get; private init; } = true;

    /// <summary>The first statement of a PostgreSQL session. It skips settings that the server's version does not have.</summary>
    public string SetupOf(string schema)
    {
        var values = $"idle_session_timeout=0 {Settings}"
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(setting => setting.Split('='));
        return $"""
            SELECT set_config(name, value, false)
            FROM (VALUES ('search_path', '{schema}'), ('default_transaction_isolation', 'read committed'),
                {string.Join(", ", values.Select(pair => $"('{pair[0]}', '{pair[1]}')"))}) settings(name, value)
            WHERE current_setting(name, true) IS NOT NULL
            """;
    }
}
