using Npgsql;

namespace ActorCluster.Storage;

/// <summary>All connections of one node to PostgreSQL: one bounded pool for reads, and sessions that are held for one purpose each. Thread-safe.</summary>
/// <remarks>
/// A host name may lead to another server at any time, and for a while to a standby. So each new connection rejects a server that takes no
/// writes, and the first one that reaches another server ends all connections to the former one.
/// </remarks>
internal sealed class PostgresConnections : IDisposable
{
    /// <summary>Tells one run of a server from all others, and so changes with each failover, switchover and move.</summary>
    public const string ThisServer = "CAST(extract(epoch FROM pg_postmaster_start_time()) * 1000000 AS BIGINT)";

    private const string WritableServer =
        $"SELECT CASE WHEN current_setting('transaction_read_only') = 'off' THEN {ThisServer} END";

    /// <summary>Each abandoned statement may keep a backend of the server, as while it waits for a synchronous standby.</summary>
    private const int AbandonedMax = 32;

    private readonly string _schema;
    private readonly PostgresSources _sources;
    private readonly Lazy<PostgresHosts> _hosts;
    private int _abandoned;

    public PostgresConnections(string connectionString, string schema)
    {
        _schema = schema;
        Login = new PostgresLogin(connectionString);
        _sources = new PostgresSources(connectionString, Login, InitializePooled);
        _hosts = new(() =>
            new PostgresHosts(connectionString, host => _sources.OpenAsync(host, SessionKind.HostProbe))
        );
    }

    public PostgresLogin Login { get; }

    public PostgresLookups Lookups { get; } = new();

    /// <summary>For the tool, which may be sent to a standby on purpose. Of several hosts it still takes the primary.</summary>
    public bool AcceptsStandby { get; set; }

    private PostgresHosts Hosts => _hosts.Value;

    /// <summary>Opens a session outside the pool, on the host that takes writes.</summary>
    /// <exception cref="NpgsqlException">No host does.</exception>
    public async Task<StoreSession> OpenAsync(SessionKind kind)
    {
        if (Volatile.Read(ref _abandoned) >= AbandonedMax)
            throw new NpgsqlException($"{AbandonedMax} statements still wait for the database's answer.");
        if (Hosts.Current is { HasFailed: false } known)
        {
            try
            {
                return await OpenAsync(known, kind).ConfigureAwait(false);
            }
            catch (Exception cause) when (Hosts.AreSeveral && StoreErrors.IsOfTheStore(cause))
            {
                known.HasFailed = true; // The search asks this host again, and reports why no host can be used.
            }
        }

        return await OpenAsync(await Hosts.FindAsync().ConfigureAwait(false), kind).ConfigureAwait(false);
    }

    /// <summary>The pool, and a token that is cancelled when its host is given up.</summary>
    public async ValueTask<(NpgsqlDataSource Pool, CancellationToken Left)> PoolAsync()
    {
        var host = Hosts.Current ?? await Hosts.FindAsync().ConfigureAwait(false);
        return (_sources.Of(host.Host, SessionKind.Pooled), host.Left);
    }

    /// <summary>A closed connection of the pool, for Akka's journal. A node has found its host before the journal starts.</summary>
    public NpgsqlConnection FromPool() =>
        _sources
            .Of((Hosts.Current ?? Hosts.FindAsync().GetAwaiter().GetResult()).Host, SessionKind.Pooled)
            .CreateConnection();

    /// <summary>Closes the pool's connections. It opens new ones if it is used again.</summary>
    public void Dispose() => _sources.Dispose();

    private async Task<StoreSession> OpenAsync(PostgresHosts.Choice host, SessionKind kind)
    {
        var connection = await _sources.OpenAsync(host.Host, kind).ConfigureAwait(false);
        var opening = Session(host.Left);
        try
        {
            return Session(Admit(host, await opening.AskAsync(FirstStatement(kind)).ConfigureAwait(false)));
        }
        catch
        {
            await opening.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        PostgresSession Session(CancellationToken left) =>
            new(connection, null, kind.StatementSeconds) { Left = left, Abandoned = Count };
    }

    private void InitializePooled(string host, NpgsqlDataSourceBuilder pool)
    {
        var first = FirstStatement(SessionKind.Pooled);
        var seconds = pool.ConnectionStringBuilder.Timeout;
        pool.UsePhysicalConnectionInitializer(
            connection =>
            {
                using var command = new NpgsqlCommand(first, connection);
                AdmitPooled(command.ExecuteScalar());
            },
            async connection =>
                AdmitPooled(await new PostgresSession(connection, null, seconds).AskAsync(first).ConfigureAwait(false))
        );

        void AdmitPooled(object? server) =>
            Admit(
                Hosts.Current is { } current && current.Host == host
                    ? current
                    : throw new NpgsqlException(PostgresSession.TakenOver),
                server
            );
    }

    private string FirstStatement(SessionKind kind) => $"{WritableServer}; {kind.SetupOf(_schema)}";

    /// <summary>Takes the answer to <see cref="WritableServer"/>. Returns a token that is cancelled when that server is given up.</summary>
    /// <exception cref="NpgsqlException">The server takes no writes.</exception>
    private CancellationToken Admit(PostgresHosts.Choice host, object? answer)
    {
        if (AcceptsStandby && !Hosts.AreSeveral)
            return host.Left;
        if (answer is not long server)
            throw new NpgsqlException(PostgresHosts.ReadOnly);
        var (left, hasChanged) = host.Reached(server);
        if (hasChanged)
            _sources.Of(host.Host, SessionKind.Pooled).Clear();
        return left;
    }

    private void Count(Task abandoned)
    {
        Interlocked.Increment(ref _abandoned);
        abandoned.ContinueWith(_ => Interlocked.Decrement(ref _abandoned), TaskScheduler.Default);
    }
}
