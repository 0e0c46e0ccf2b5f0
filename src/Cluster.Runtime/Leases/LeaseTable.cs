using System.Text.Json.Nodes;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>
/// Reads and changes the rows of <c>ac_lease</c> for one process. One statement handles any number of leases, and all
/// times come from the database's clock.
/// </summary>
/// <remarks>
/// Not thread-safe. Every call throws <see cref="StoreUnavailableException"/> if the database does not reply; the call
/// may still have taken effect.
/// </remarks>
internal abstract class LeaseTable(StoreAddress store) : IAsyncDisposable
{
    public const string Name = "ac_lease";

    public static readonly Migration Schema = new("leases", 1, Statements);

    private readonly long _incarnationId = Incarnation.NewId();
    private readonly StoreConnection _connection = new(store) { Kind = SessionKind.LeaseRenewals };
    private readonly string _table = store.Table(Name);
    private readonly string _now = store.Sql.NowMs;

    /// <summary>
    /// The start of each statement. It turns the JSON parameter <c>@asked</c> into a table with a row for each lease:
    /// its name (<c>lease</c>), its owner (<c>holder</c>), its duration (<c>lasts</c>) and its
    /// <see cref="LockGracePeriod"/> (<c>doubt</c>). Both times are in milliseconds.
    /// </summary>
    private readonly string _withRequestedLeases = $"""
        WITH asked(lease, holder, lasts, doubt) AS (
            SELECT value->>0, value->>1, CAST(value->>2 AS BIGINT), CAST(value->>3 AS BIGINT)
            FROM {store.Sql.JsonElements("asked")})
        """;

    private LivenessLock? _lock;

    protected StoreAddress Store { get; } = store;

    /// <summary>
    /// The SQL expression for the column <c>server</c>. That column identifies the run of the PostgreSQL server, from
    /// its start to its stop, in which the holder took its <see cref="LivenessLock"/>.
    /// </summary>
    protected abstract string ServerValue { get; }

    /// <summary>
    /// Whether a statement that this process has given up on after a timeout may still run in the database later.
    /// </summary>
    protected abstract bool HasLateStatements { get; }

    public static LeaseTable Create(StoreAddress store) =>
        store.IsPostgres ? new PostgresLeaseTable(store) : new SqliteLeaseTable(store);

    /// <summary>
    /// Returns the statements that create the table. <c>life</c> is the id of the holder's incarnation (one run of its
    /// process), and <c>until</c> the expiry. From the time in the column <c>doubted</c> on, the holder counts as
    /// crashed if its <see cref="LivenessLock"/> is free and the database server has not restarted since the lock was
    /// taken (see the column <c>server</c>). Times are milliseconds since 1970. Rows are never deleted, so that fencing
    /// tokens keep growing.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    name TEXT PRIMARY KEY, owner TEXT NOT NULL, life BIGINT NOT NULL, token BIGINT NOT NULL,
                    until BIGINT NOT NULL, doubted BIGINT NOT NULL, server BIGINT NOT NULL)
                """,
        ];

    /// <summary>
    /// Creates the table and takes this incarnation's liveness lock, if either is missing. Call it before each of the
    /// other methods.
    /// </summary>
    /// <exception cref="Hosting.ClusterStartException">The database cannot be used.</exception>
    public async Task<LivenessLock> PrepareAsync()
    {
        if (_lock is { IsHeld: true })
            return _lock;
        if (_lock is null && !await IsProvidedAsync(_connection).ConfigureAwait(false))
            await StorePreparation
                .RunAsync(Store, [Schema], reason => throw new StoreUnavailableException(reason, null))
                .ConfigureAwait(false);
        return _lock = await _connection.ReadAsync(_ => TakeLockAsync(_incarnationId)).ConfigureAwait(false);
    }

    /// <summary>
    /// Acquires the leases that no other owner holds, and returns their fencing tokens by name. Each name may occur
    /// only once.
    /// </summary>
    public async Task<Dictionary<string, long>> AcquireAsync(IReadOnlyCollection<LeaseSettings> leases)
    {
        var holders = await RunAsync(
                leases,
                $"""
                SELECT name, life FROM {_table} JOIN asked ON name = lease
                WHERE life <> @life AND until > {_now} AND doubted <= {_now}
                """
            )
            .ConfigureAwait(false);
        foreach (var incarnationId in holders.Values.Distinct())
            await FreeIfEndedAsync(incarnationId).ConfigureAwait(false);
        // NOT EXISTS filters out the leases that other processes hold. ON CONFLICT would lock their rows, and so delay
        // their renewals.
        return await RunAsync(
                leases,
                $"""
                INSERT INTO {_table} AS held(name, owner, life, token, until, doubted, server)
                SELECT lease, holder, @life, 1, {_now} + lasts, {_now} + doubt, {ServerValue} FROM asked
                WHERE NOT EXISTS (SELECT 1 FROM {_table} WHERE name = lease AND until > {_now} AND life <> @life)
                ORDER BY lease
                ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, life = @life, token = held.token + 1,
                    until = excluded.until, doubted = excluded.doubted, server = excluded.server
                WHERE held.until <= {_now} OR (held.life = @life AND held.owner = excluded.owner)
                RETURNING name, token
                """
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Renews the leases that this incarnation still holds, and returns their fencing tokens by name.
    /// </summary>
    public Task<Dictionary<string, long>> RenewAsync(IReadOnlyCollection<LeaseSettings> leases) =>
        RunAsync(
            leases,
            $"""
            UPDATE {_table} SET until = {_now} + lasts, doubted = {_now} + doubt, server = {ServerValue} FROM asked
            WHERE name = lease AND owner = holder AND life = @life
            RETURNING name, token
            """
        );

    /// <summary>Releases the leases that this incarnation holds.</summary>
    /// <remarks>
    /// On PostgreSQL, a release that has timed out may reach the server after the lease was acquired again, and would
    /// then release the new acquisition. So the statement runs in a transaction: after a timeout no commit is sent, and
    /// nothing is released.
    /// </remarks>
    public Task ReleaseAsync(IReadOnlyCollection<LeaseSettings> leases) =>
        RunAsync(
            leases,
            $"""
            UPDATE {_table} SET until = 0, life = 0 FROM asked
            WHERE name = lease AND owner = holder AND life = @life
            RETURNING name, token
            """,
            needsCommit: HasLateStatements
        );

    public ValueTask DisposeAsync()
    {
        _lock?.Dispose();
        return _connection.DisposeAsync();
    }

    /// <summary>
    /// Whether the table already exists, perhaps created by an administrator, so that no migration must be tried.
    /// </summary>
    protected abstract Task<bool> IsProvidedAsync(StoreConnection connection);

    protected abstract Task<LivenessLock> TakeLockAsync(long incarnationId);

    /// <summary>
    /// Returns the further SQL conditions, each beginning with AND, under which a row proves that its holder has
    /// crashed. Returns an empty string if the crash is already proved, and null if the holder is known to be running.
    /// </summary>
    protected abstract string? CrashCondition(long incarnationId);

    /// <summary>How long after a renewal a free lock does not yet prove a crash.</summary>
    protected abstract TimeSpan LockGracePeriod(LeaseSettings lease);

    private async Task FreeIfEndedAsync(long incarnationId)
    {
        if (CrashCondition(incarnationId) is not { } proof)
            return;
        await _connection
            .WriteAsync(db =>
                db.RunAsync(
                    $"UPDATE {_table} SET until = 0, life = 0 WHERE life = @life {proof}",
                    ("life", incarnationId)
                )
            )
            .ConfigureAwait(false);
    }

    private async Task<Dictionary<string, long>> RunAsync(
        IReadOnlyCollection<LeaseSettings> leases,
        string sql,
        bool needsCommit = false
    )
    {
        if (leases.Count == 0)
            return [];
        var requested = new JsonArray([
            .. leases.Select(lease => new JsonArray(
                lease.LeaseName,
                lease.OwnerName,
                (long)lease.TimeoutSettings.HeartbeatTimeout.TotalMilliseconds,
                (long)LockGracePeriod(lease).TotalMilliseconds
            )),
        ]);
        var running = needsCommit ? _connection.TransactAsync(QueryAsync) : _connection.WriteAsync(QueryAsync);
        return (await running.ConfigureAwait(false)).ToDictionary();

        Task<List<(string, long)>> QueryAsync(StoreSession db) =>
            db.ReadAsync(
                row => (row.GetString(0), row.GetInt64(1)),
                $"{_withRequestedLeases} {sql}",
                ("asked", requested.ToJsonString()),
                ("life", _incarnationId),
                ("server", _lock!.Server)
            );
    }
}
