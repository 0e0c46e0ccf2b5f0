using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// All connections of one node to PostgreSQL: one bounded pool for reads, and sessions that are held for one purpose
/// each. If the database has few connections, the node reserves some and shares them instead. Thread-safe.
/// </summary>
/// <remarks>
/// A host name may resolve to another server at any time, and temporarily to a standby. So each new connection rejects
/// a read-only server, and the first connection that reaches a different server ends all connections to the previous
/// one.
/// </remarks>
internal sealed class PostgresConnections : IDisposable
{
    /// <summary>
    /// An SQL expression that identifies one run of a server. It changes with each restart, failover, switchover and
    /// move.
    /// </summary>
    public const string ServerRunIdSql = "CAST(extract(epoch FROM pg_postmaster_start_time()) * 1000000 AS BIGINT)";

    /// <summary>Selects <see cref="ServerRunIdSql"/>, or NULL if the server is read-only.</summary>
    private const string WritableServerIdSql =
        $"SELECT CASE WHEN current_setting('transaction_read_only') = 'off' THEN {ServerRunIdSql} END";

    /// <summary>
    /// The limit on statements that have timed out but are still running. Each may occupy a server process, for example
    /// while it waits for a synchronous standby.
    /// </summary>
    private const int AbandonedMax = 32;

    private readonly string _schema;
    private readonly PostgresSources _sources;
    private readonly Lazy<PostgresHosts> _hosts;
    private int _abandonedCount;
    private volatile ReservedConnections? _reserved;

    public PostgresConnections(string connectionString, string schema)
    {
        _schema = schema;
        Login = new PostgresLogin(connectionString);
        Application = new(schema);
        Lookups = new(schema);
        _sources = new PostgresSources(connectionString, Login, Application, InitializePooled);
        _hosts = new(() =>
            new PostgresHosts(connectionString, host => _sources.OpenAsync(host, SessionKind.HostProbe))
        );
    }

    public PostgresLogin Login { get; }

    public ApplicationPool Application { get; }

    public PostgresLookups Lookups { get; }

    /// <summary>
    /// Whether a read-only server is accepted. The command-line tool sets it, because it may be pointed at a standby on
    /// purpose. Of several hosts, the primary is still chosen.
    /// </summary>
    public bool AcceptsStandby { get; set; }

    /// <summary>Whether the application has a pool of its own, which then counts among the node's connections.</summary>
    public bool HasApplicationPool { get; set; }

    public ConnectionPlan Plan => new(HasApplicationPool);

    private PostgresHosts Hosts => _hosts.Value;

    /// <summary>Opens or borrows a session outside the pool, on the host that accepts writes.</summary>
    /// <exception cref="NpgsqlException">No host accepts writes.</exception>
    public async Task<StoreSession> OpenAsync(SessionKind kind) =>
        _reserved?.Take(kind) is { } reserved
            ? await reserved.ConfigureAwait(false)
            : await OpenOwnAsync(kind).ConfigureAwait(false);

    /// <summary>Opens all connections that the node needs in order to serve, and keeps them from now on.</summary>
    /// <exception cref="NpgsqlException">The database has too few. The node then keeps none.</exception>
    public async Task ReserveAsync(int poolSize)
    {
        var reserved = new ReservedConnections(this);
        _sources.LimitPools(poolSize);
        try
        {
            await reserved.OpenAsync().ConfigureAwait(false);
            await FillAsync(SessionKind.Pooled).ConfigureAwait(false);
            if (HasApplicationPool)
                await FillAsync(SessionKind.Application).ConfigureAwait(false);
            _reserved = reserved;
        }
        catch (Exception cause)
        {
            await reserved.DisposeAsync().ConfigureAwait(false);
            _sources.ClearPools(Hosts.Current!.Host);
            if (DescribeShortage(cause) is { } shortage)
                throw shortage;
            throw;
        }
    }

    /// <summary>Lets the application's pool know the types that migrations have created, on any node.</summary>
    public Task ReloadApplicationTypesAsync() =>
        _sources.GetSource(Hosts.Current!.Host, SessionKind.Application).ReloadTypesAsync();

    /// <summary>Opens a session that is not shared.</summary>
    /// <inheritdoc cref="OpenAsync(SessionKind)" path="/exception" />
    public async Task<PostgresSession> OpenOwnAsync(SessionKind kind)
    {
        if (Volatile.Read(ref _abandonedCount) >= AbandonedMax)
            throw new NpgsqlException($"{AbandonedMax} statements are still waiting for the database's reply.");
        if (Hosts.Current is { HasFailed: false } known)
        {
            try
            {
                return await OpenAsync(known, kind).ConfigureAwait(false);
            }
            catch (Exception cause) when (Hosts.AreSeveral && StoreErrors.IsDatabaseFailure(cause))
            {
                // The search below probes this host again, and reports why no host can be used.
                known.HasFailed = true;
            }
        }

        return await OpenAsync(await Hosts.FindAsync().ConfigureAwait(false), kind).ConfigureAwait(false);
    }

    /// <summary>Returns the pool, and a token that is cancelled when another host replaces the pool's host.</summary>
    public async ValueTask<(NpgsqlDataSource Pool, CancellationToken Replaced)> PoolAsync()
    {
        var host = Hosts.Current ?? await Hosts.FindAsync().ConfigureAwait(false);
        return (_sources.GetSource(host.Host, SessionKind.Pooled), host.Replaced);
    }

    /// <summary>
    /// Returns an unopened connection of a pool, by default the node's own. It blocks only until the node has found its
    /// host.
    /// </summary>
    public NpgsqlConnection FromPool(SessionKind? pool = null)
    {
        var host = Hosts.Current ?? Hosts.FindAsync().GetAwaiter().GetResult();
        return _sources.GetSource(host.Host, pool ?? SessionKind.Pooled).CreateConnection();
    }

    /// <summary>Closes the pool's connections. It opens new ones if it is used again.</summary>
    public void Dispose()
    {
        _ = _reserved?.DisposeAsync().AsTask();
        _reserved = null;
        _sources.Dispose();
    }

    private async Task<PostgresSession> OpenAsync(PostgresHosts.ChosenHost host, SessionKind kind)
    {
        PostgresSession? opening = null;
        try
        {
            var connection = await _sources.OpenAsync(host.Host, kind).ConfigureAwait(false);
            opening = new(connection, null, kind.ConnectSeconds) { HostReplaced = host.Replaced };
            var serverId = await opening.RunFirstAsync(FirstStatement(kind)).ConfigureAwait(false);
            return new(connection, null, kind.StatementSeconds)
            {
                HostReplaced = Admit(host, serverId),
                OnAbandoned = TrackAbandoned,
            };
        }
        catch (Exception cause)
        {
            if (opening is not null)
                await opening.DisposeAsync().ConfigureAwait(false);
            if (!host.Replaced.IsCancellationRequested && DescribeShortage(cause) is { } shortage)
                throw shortage;
            throw;
        }
    }

    /// <summary>A pooler without a free connection accepts the login, and then keeps the first statement waiting.</summary>
    private NpgsqlException? DescribeShortage(Exception cause) =>
        cause switch
        {
            PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } full => new(
                $"A node needs {Plan.Needed} free connections. "
                    + "Raise max_connections, or the CONNECTION LIMIT of the role or the database",
                full
            ),
            TimeoutException => new(
                $"The login has succeeded, but no statement runs. A node needs {Plan.Needed} free connections; "
                    + "if PgBouncer or another pooler is in between, enlarge its pool",
                cause
            ),
            _ => null,
        };

    private async Task FillAsync(SessionKind kind)
    {
        var pool = _sources.GetSource(Hosts.Current!.Host, kind);
        List<NpgsqlConnection> held = [];
        try
        {
            while (held.Count < new NpgsqlConnectionStringBuilder(pool.ConnectionString).MinPoolSize)
                held.Add(await pool.OpenConnectionAsync().ConfigureAwait(false));
        }
        finally
        {
            foreach (var connection in held)
                await connection.DisposeAsync().ConfigureAwait(false);
        }
    }

    private void InitializePooled(string host, SessionKind kind, NpgsqlDataSourceBuilder pool)
    {
        var seconds = pool.ConnectionStringBuilder.Timeout;
        pool.UsePhysicalConnectionInitializer(
            connection =>
            {
                using var command = new NpgsqlCommand(FirstStatement(kind), connection);
                AdmitPooled(command.ExecuteScalar());
            },
            async connection =>
                AdmitPooled(
                    await new PostgresSession(connection, null, seconds)
                        .RunFirstAsync(FirstStatement(kind))
                        .ConfigureAwait(false)
                )
        );

        void AdmitPooled(object? server) =>
            Admit(
                Hosts.Current is { } current && current.Host == host
                    ? current
                    : throw new NpgsqlException(PostgresSession.TakenOverMessage),
                server
            );
    }

    private string FirstStatement(SessionKind kind) =>
        $"{WritableServerIdSql}; "
        + (kind == SessionKind.Application ? Application.SetupStatement() : kind.SetupStatement(_schema));

    /// <summary>
    /// Checks the result of <see cref="WritableServerIdSql"/> on a new connection. Returns a token that is cancelled
    /// when another server replaces that one.
    /// </summary>
    /// <exception cref="NpgsqlException">The server is read-only.</exception>
    private CancellationToken Admit(PostgresHosts.ChosenHost host, object? queryResult)
    {
        if (AcceptsStandby && !Hosts.AreSeveral)
            return host.Replaced;
        if (queryResult is not long server)
            throw new NpgsqlException(PostgresHosts.ReadOnlyMessage);
        var (replaced, hasChanged) = host.RecordServer(server);
        if (hasChanged)
            _sources.ClearPools(host.Host);
        return replaced;
    }

    private void TrackAbandoned(Task abandoned)
    {
        Interlocked.Increment(ref _abandonedCount);
        abandoned.ContinueWith(_ => Interlocked.Decrement(ref _abandonedCount), TaskScheduler.Default);
    }
}
