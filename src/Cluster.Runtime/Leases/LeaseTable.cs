using System.Text.Json.Nodes;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>The rows of <c>ac_lease</c> as one incarnation changes them: any number by one statement, and by the database's clock.</summary>
/// <remarks>
/// One caller at a time. Every call throws <see cref="StoreUnavailableException"/> if the database does not answer, and may have
/// taken effect then.
/// </remarks>
internal abstract class LeaseTable(StoreAddress store) : IAsyncDisposable
{
    public const string Name = "ac_lease";

    public static readonly Migration Schema = new("leases", 1, Statements);

    private readonly long _incarnationId = Incarnation.NewId();
    private readonly StoreLine _line = new(store);
    private readonly string _rows = store.Table(Name);
    private readonly string _now = store.Sql.NowMs;
    private readonly string _asked = $"""
        WITH asked(lease, holder, lasts, doubt) AS (
            SELECT value->>0, value->>1, CAST(value->>2 AS BIGINT), CAST(value->>3 AS BIGINT) FROM {store.Sql.JsonElements(
            "asked"
        )})
        """;

    private LivenessLock? _lock;

    protected StoreAddress Store { get; } = store;

    /// <summary>The SQL expression for the column <c>server</c>.</summary>
    protected abstract string ServerValue { get; }

    /// <summary>Whether a statement that was abandoned may reach the database later.</summary>
    protected abstract bool HasLateStatements { get; }

    public static LeaseTable At(StoreAddress store) =>
        store.IsPostgres ? new PostgresLeaseTable(store) : new SqliteLeaseTable(store);

    /// <summary>
    /// Times are milliseconds since 1970. From <c>doubted</c> on, a free lock on <c>server</c> proves that the holder has ended.
    /// Rows stay, for their fencing tokens.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    name TEXT PRIMARY KEY, owner TEXT NOT NULL, life BIGINT NOT NULL, token BIGINT NOT NULL, until BIGINT NOT NULL, doubted BIGINT NOT NULL, server BIGINT NOT NULL)
                """,
        ];

    /// <summary>Makes the table and takes this incarnation's lock, where they are missing. To be called before each of the others.</summary>
    /// <exception cref="Hosting.ClusterStartException">The store cannot be used.</exception>
    public async Task<LivenessLock> EnterAsync()
    {
        if (_lock is { IsHeld: true })
            return _lock;
        if (_lock is null && !await IsProvidedAsync(_line).ConfigureAwait(false))
            await StorePreparation
                .RunAsync(Store, [Schema], reason => throw new StoreUnavailableException(reason, null))
                .ConfigureAwait(false);
        return _lock = await _line.ReadAsync(_ => TakeLockAsync(_incarnationId)).ConfigureAwait(false);
    }

    /// <summary>Takes those that nobody else holds, each name once; returns their tokens.</summary>
    public async Task<Dictionary<string, long>> TakeAsync(IReadOnlyCollection<LeaseSettings> leases)
    {
        var holders = await RunAsync(
                leases,
                $"SELECT name, life FROM {_rows} JOIN asked ON name = lease WHERE life <> @life AND until > {_now} AND doubted <= {_now}"
            )
            .ConfigureAwait(false);
        foreach (var incarnationId in holders.Values.Distinct())
            await FreeIfEndedAsync(incarnationId).ConfigureAwait(false);
        // Rows of others are not even locked: their holder's renewal must not wait.
        return await RunAsync(
                leases,
                $"""
                INSERT INTO {_rows} AS held SELECT lease, holder, @life, 1, {_now} + lasts, {_now} + doubt, {ServerValue} FROM asked
                WHERE NOT EXISTS (SELECT 1 FROM {_rows} WHERE name = lease AND until > {_now} AND life <> @life) ORDER BY lease
                ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, life = @life, token = held.token + 1, until = excluded.until, doubted = excluded.doubted, server = excluded.server
                WHERE held.until <= {_now} OR (held.life = @life AND held.owner = excluded.owner) RETURNING name, token
                """
            )
            .ConfigureAwait(false);
    }

    /// <summary>Returns the tokens of those that this incarnation still holds.</summary>
    public Task<Dictionary<string, long>> RenewAsync(IReadOnlyCollection<LeaseSettings> leases) =>
        RunAsync(
            leases,
            $"""
            UPDATE {_rows} SET until = {_now} + lasts, doubted = {_now} + doubt, server = {ServerValue} FROM asked WHERE name = lease AND owner = holder AND life = @life RETURNING name, token
            """
        );

    /// <remarks>A statement that was given up on may reach the server after the lease was taken again; without its commit it frees nothing.</remarks>
    public Task ReleaseAsync(IReadOnlyCollection<LeaseSettings> leases) =>
        RunAsync(
            leases,
            $"UPDATE {_rows} SET until = 0, life = 0 FROM asked WHERE name = lease AND owner = holder AND life = @life RETURNING name, token",
            needsCommit: HasLateStatements
        );

    public ValueTask DisposeAsync()
    {
        _lock?.Dispose();
        return _line.DisposeAsync();
    }

    /// <summary>Whether an administrator may have created the table, so that no migration must be tried.</summary>
    protected abstract Task<bool> IsProvidedAsync(StoreLine line);

    protected abstract Task<LivenessLock> TakeLockAsync(long incarnationId);

    /// <summary>The further SQL conditions under which a holder has crashed; null if it is known to be running.</summary>
    protected abstract string? CrashCondition(long incarnationId);

    /// <summary>How long after a renewal a free lock does not yet prove a crash.</summary>
    protected abstract TimeSpan LockGracePeriod(LeaseSettings lease);

    private async Task FreeIfEndedAsync(long incarnationId)
    {
        if (CrashCondition(incarnationId) is not { } proof)
            return;
        await _line
            .WriteAsync(db =>
                db.RunAsync(
                    $"UPDATE {_rows} SET until = 0, life = 0 WHERE life = @life {proof}",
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
        var asked = new JsonArray([
            .. leases.Select(l => new JsonArray(
                l.LeaseName,
                l.OwnerName,
                (long)l.TimeoutSettings.HeartbeatTimeout.TotalMilliseconds,
                (long)LockGracePeriod(l).TotalMilliseconds
            )),
        ]);
        return (
            await (needsCommit ? _line.TransactAsync(AskAsync) : _line.WriteAsync(AskAsync)).ConfigureAwait(false)
        ).ToDictionary();

        Task<List<(string, long)>> AskAsync(StoreSession db) =>
            db.ReadAsync(
                row => (row.GetString(0), row.GetInt64(1)),
                $"{_asked} {sql}",
                ("asked", asked.ToJsonString()),
                ("life", _incarnationId),
                ("server", _lock!.Server)
            );
    }
}
