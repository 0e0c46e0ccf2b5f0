using Npgsql;

namespace ActorCluster.Storage;

/// <summary>All connections of one node to PostgreSQL: one bounded pool for reads, and sessions that are held for one purpose each. Thread-safe.</summary>
internal sealed class PostgresConnections(string connectionString, string schema) : IDisposable
{
    /// <summary>With the sessions that are held, five nodes stay below PostgreSQL's default of 100 connections.</summary>
    public const int PoolSize = 8;

    /// <summary>Each abandoned statement may keep a backend of the server, as while it waits for a synchronous standby.</summary>
    private const int AbandonedMax = 32;

    private readonly Lock _lock = new();
    private readonly Lazy<PostgresHosts> _hosts = new(() => new PostgresHosts(connectionString));
    private readonly Dictionary<string, NpgsqlDataSource> _pools = [];
    private int _abandoned;

    private PostgresHosts Hosts => _hosts.Value;

    /// <summary>Opens a session outside the pool, on the host that takes writes.</summary>
    /// <exception cref="NpgsqlException">No host does.</exception>
    public async Task<StoreSession> OpenAsync(SessionKind kind)
    {
        if (Volatile.Read(ref _abandoned) >= AbandonedMax)
            throw new NpgsqlException($"{AbandonedMax} statements still wait for the database's answer.");
        if (Hosts.Current is { } known)
        {
            try
            {
                return await OpenAsync(known, kind).ConfigureAwait(false);
            }
            catch (Exception cause) when (Hosts.AreSeveral && StoreErrors.IsOfTheStore(cause))
            {
                // The search asks this host again, and reports why no host can be used.
            }
        }

        return await OpenAsync(await Hosts.FindAsync().ConfigureAwait(false), kind).ConfigureAwait(false);
    }

    /// <summary>The pool, and a token that is cancelled when its host is given up.</summary>
    public async ValueTask<(NpgsqlDataSource Pool, CancellationToken Left)> PoolAsync()
    {
        var host = Hosts.Current ?? await Hosts.FindAsync().ConfigureAwait(false);
        return (PoolOf(host), host.Left);
    }

    /// <summary>A closed connection of the pool, for Akka's journal. A node has found its host before the journal starts.</summary>
    public NpgsqlConnection FromPool() => PoolOf(Hosts.Current ?? Hosts.FindAsync().GetAwaiter().GetResult()).CreateConnection();

    /// <summary>Closes the pool's connections. It opens new ones if it is used again.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var pool in _pools.Values) pool.Dispose();
            _pools.Clear();
        }
    }

    private NpgsqlDataSource PoolOf(PostgresHosts.Choice host)
    {
        lock (_lock)
        {
            if (_pools.TryGetValue(host.Host, out var known)) return known;
            var text = KeptAlive(Hosts.For(host.Host));
            text.Pooling = true;
            text.NoResetOnClose = true; // A reset would undo the session's settings.
            if (!text.ShouldSerialize("Maximum Pool Size")) text.MaxPoolSize = Math.Max(PoolSize, text.MinPoolSize);
            var setup = SessionKind.Pooled.SetupOf(schema);
            return _pools[host.Host] = new NpgsqlDataSourceBuilder(text.ConnectionString).UsePhysicalConnectionInitializer(
                connection =>
                {
                    using var command = new NpgsqlCommand(setup, connection);
                    command.ExecuteNonQuery();
                },
                connection => new StoreSession(connection, null, text.Timeout).RunAsync(setup)).Build();
        }
    }

    private async Task<StoreSession> OpenAsync(PostgresHosts.Choice host, SessionKind kind)
    {
        var text = kind.IsProbed ? KeptAlive(Hosts.For(host.Host)) : Hosts.For(host.Host);
        text.Pooling = false;
        text.KeepAlive = 0;
        text.Timeout = kind.ConnectSeconds;
        text.CommandTimeout = 0; // On a timeout Npgsql would cancel the statement; see StoreSession.
        text.ApplicationName = kind.Name;
        var connection = new NpgsqlConnection(text.ConnectionString);
        var session = new StoreSession(connection, null, kind.StatementSeconds) { Left = host.Left, Abandoned = Count };
        try
        {
            await connection.OpenAsync().ConfigureAwait(false);
            if (Hosts.AreSeveral) await PostgresHosts.ExpectWritableAsync(connection).ConfigureAwait(false);
            await session.RunAsync(kind.SetupOf(schema)).ConfigureAwait(false);
            return session;
        }
        catch
        {
            await session.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private void Count(Task abandoned)
    {
        Interlocked.Increment(ref _abandoned);
        abandoned.ContinueWith(_ => Interlocked.Decrement(ref _abandoned), TaskScheduler.Default);
    }

    /// <summary>Keeps firewalls from forgetting an idle connection, and ends one whose server has vanished.</summary>
    private static NpgsqlConnectionStringBuilder KeptAlive(NpgsqlConnectionStringBuilder text)
    {
        text.TcpKeepAlive = true;
        if (text.TcpKeepAliveTime == 0) text.TcpKeepAliveTime = 15;
        if (text.TcpKeepAliveInterval == 0) text.TcpKeepAliveInterval = 5;
        return text;
    }
}
