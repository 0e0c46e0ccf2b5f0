using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Authentication;
using System.Security.Cryptography;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Npgsql's data sources, one for each host and kind of session. Thread-safe.
/// </summary>
/// <remarks>
/// This class builds the data sources itself. If connections were created from a connection string, Npgsql would keep a
/// data source in a static table for each password that was ever used.
/// </remarks>
/// <param name="connectionString">The connection string, with all hosts.</param>
/// <param name="login">Provides the current user name and password.</param>
/// <param name="application">The settings of the application's pool.</param>
/// <param name="initializePooled">Sets up the statement that each new connection of a host's pool runs first.</param>
internal sealed class PostgresSources(
    string connectionString,
    PostgresLogin login,
    ApplicationPool application,
    Action<string, SessionKind, NpgsqlDataSourceBuilder> initializePooled
) : IDisposable
{
    /// <summary>
    /// Npgsql prefers GSS encryption, and .NET prints an error if its library is missing, as it is in the .NET images.
    /// </summary>
    private static readonly bool s_lacksKerberos =
        OperatingSystem.IsLinux()
        && Environment.GetEnvironmentVariable("PGGSSENCMODE") is null
        && !NativeLibrary.TryLoad("libgssapi_krb5.so.2", out _);

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Host, SessionKind Kind), (string? User, NpgsqlDataSource Source)> _sources = [];

    /// <summary>Pools from before <see cref="LimitPools"/>. A pooled DbContext may still have one of their connections.</summary>
    private readonly List<NpgsqlDataSource> _retired = [];
    private int? _poolLimit;

    /// <summary>
    /// Returns the data source for a host and a kind of session. It is rebuilt if the user name has changed.
    /// </summary>
    public NpgsqlDataSource GetSource(string host, SessionKind kind)
    {
        var user = login.User;
        lock (_lock)
        {
            if (_sources.TryGetValue((host, kind), out var known) && known.User == user)
                return known.Source;
            var source = Build(host, kind, user);
            _sources[(host, kind)] = (user, source);
            known.Source?.Dispose();
            return source;
        }
    }

    /// <summary>Makes each pool keep that many connections, and open no more.</summary>
    public void LimitPools(int size)
    {
        lock (_lock)
        {
            if (_poolLimit == size)
                return;
            _poolLimit = size;
            foreach (var (key, (_, source)) in _sources.Where(known => known.Key.Kind.IsPooled).ToList())
            {
                _sources.Remove(key);
                _retired.Add(source);
                source.Clear();
            }
        }
    }

    /// <summary>Opens a connection outside the pool.</summary>
    public async Task<NpgsqlConnection> OpenAsync(string host, SessionKind kind)
    {
        login.Refresh();
        try
        {
            return await GetSource(host, kind).OpenConnectionAsync().ConfigureAwait(false);
        }
        catch (NpgsqlException cause)
            when (PostgresHostName.IsSocket(host)
                && cause.InnerException is SocketException { SocketErrorCode: SocketError.AddressNotAvailable }
            )
        {
            // The message of .NET would be the misleading "Cannot assign requested address".
            throw new NpgsqlException($"{cause.Message}: there is no such socket");
        }
        catch (NpgsqlException cause)
            when (cause.InnerException is AuthenticationException
                && new NpgsqlConnectionStringBuilder(connectionString) is var settings
                && PostgresTls.Verifies(settings)
            )
        {
            throw new NpgsqlException(PostgresTls.DescribeRejection(settings.SslMode), cause.InnerException);
        }
        catch (Exception cause)
            when (cause
                    is CryptographicException
                        or UnauthorizedAccessException
                        or FileNotFoundException
                        or DirectoryNotFoundException
            )
        {
            throw new NpgsqlException(
                "A certificate, key or password file of the connection string cannot be read",
                cause
            );
        }
    }

    /// <summary>Discards the pooled connections to a host.</summary>
    public void ClearPools(string host)
    {
        List<NpgsqlDataSource> pools;
        lock (_lock)
            pools = [.. _sources.Where(s => s.Key.Host == host && s.Key.Kind.IsPooled).Select(s => s.Value.Source)];
        pools.ForEach(pool => pool.Clear());
    }

    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var source in _sources.Values.Select(known => known.Source).Concat(_retired))
                source.Dispose();
            _sources.Clear();
            _retired.Clear();
        }
    }

    /// <summary>
    /// Enables TCP keep-alive, which keeps firewalls from dropping an idle connection, and ends a connection whose
    /// server has vanished.
    /// </summary>
    private static void EnableKeepAlive(NpgsqlConnectionStringBuilder settings)
    {
        settings.TcpKeepAlive = true;
        if (settings.TcpKeepAliveTime == 0)
            settings.TcpKeepAliveTime = 15;
        if (settings.TcpKeepAliveInterval == 0)
            settings.TcpKeepAliveInterval = 5;
    }

    /// <summary>A node polls many times a second, and each query would otherwise be a trace of its own.</summary>
    private static void TraceOnlyWithinTraces(NpgsqlTracingOptionsBuilder tracing) =>
        tracing
            .ConfigureCommandFilter(_ => Activity.Current is not null)
            .ConfigureBatchFilter(_ => Activity.Current is not null)
            .EnablePhysicalOpenTracing(false);

    private NpgsqlDataSource Build(string host, SessionKind kind, string? user)
    {
        var builder = new NpgsqlDataSourceBuilder(connectionString);
        if (kind == SessionKind.Application)
            application.Configure(builder);
        else
            builder.ConfigureTracing(TraceOnlyWithinTraces);
        var settings = builder.ConnectionStringBuilder;
        SetHost(settings, host);
        settings.Username = user;
        if (kind != SessionKind.Application)
            settings.Enlist = false; // The node never takes part in a TransactionScope of its caller.
        if (s_lacksKerberos && !settings.ShouldSerialize("GSS Encryption Mode"))
            settings.GssEncryptionMode = GssEncryptionMode.Disable;

        // The search path is set in the session, because PgBouncer rejects it as a startup parameter.
        settings.Remove("Search Path");

        // A Unix socket rejects the options of TCP.
        if (host.Split(',', StringSplitOptions.TrimEntries).Any(PostgresHostName.IsSocket))
            settings.TcpKeepAliveTime = settings.TcpKeepAliveInterval = 0;
        else if (kind.UsesKeepAlive)
            EnableKeepAlive(settings);

        settings.Pooling = kind.IsPooled;
        if (settings.Pooling)
        {
            settings.NoResetOnClose = true; // A reset would undo the session's settings.
            SetPoolSize(settings, kind);
            initializePooled(host, kind, builder);
        }
        else
        {
            settings.KeepAlive = 0;
            settings.Timeout = kind.ConnectSeconds;
            settings.CommandTimeout = 0; // On a timeout Npgsql would cancel the statement; see PostgresSession.
            settings.ApplicationName = kind.Name;
        }

        if (!login.HasChangingPassword)
            return builder.Build();
        settings.Password = settings.Passfile = null; // Npgsql accepts a password provider only without these.
        return builder
            .UsePasswordProvider(
                _ => login.PasswordAsync().GetAwaiter().GetResult()!,
                async (_, _) => (await login.PasswordAsync().ConfigureAwait(false))!
            )
            .Build();
    }

    private void SetPoolSize(NpgsqlConnectionStringBuilder settings, SessionKind kind)
    {
        var isGiven = settings.ShouldSerialize("Maximum Pool Size");
        if (!isGiven)
            settings.MaxPoolSize = Math.Max(ConnectionPlan.PoolSize, settings.MinPoolSize);
        if (_poolLimit is not { } limit)
            return;
        settings.MinPoolSize = Math.Min(limit, settings.MaxPoolSize);
        // The application knows how many connections its own code holds at once.
        if (!isGiven || kind != SessionKind.Application)
            settings.MaxPoolSize = settings.MinPoolSize;
        if (!settings.ShouldSerialize("Connection Lifetime"))
            settings.ConnectionLifetime = 0;
    }

    private static void SetHost(NpgsqlConnectionStringBuilder settings, string host)
    {
        if (host.Contains(',', StringComparison.Ordinal))
            return;
        settings.Remove("Target Session Attributes");
        // If the only host is a socket's folder, it is not split, because its name may end like a port.
        if (host == settings.Host && PostgresHostName.IsSocket(host) && !PostgresHostName.IsSocketFile(host))
            return;
        var (name, port) = PostgresHostName.Split(host);
        settings.Host = name;
        settings.Port = port ?? settings.Port;
    }
}
