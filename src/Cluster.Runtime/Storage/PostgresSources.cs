using System.Net.Sockets;
using System.Security.Cryptography;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Npgsql's data sources, one for each host and kind of session. Only <see cref="SessionKind.Pooled"/> has a pool. Thread-safe.</summary>
/// <remarks>A connection that is made from a text would leave a source in a static table of Npgsql for each password that was ever used.</remarks>
/// <param name="connectionString">With all hosts.</param>
/// <param name="login">Has the current user name and password.</param>
/// <param name="initializePooled">Adds what each new connection of a host's pool runs.</param>
internal sealed class PostgresSources(
    string connectionString,
    PostgresLogin login,
    Action<string, NpgsqlDataSourceBuilder> initializePooled
) : IDisposable
{
    /// <summary>With the sessions that are held, five nodes stay below PostgreSQL's default of 100 connections.</summary>
    public const int PoolSize = 8;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Host, SessionKind Kind), (string? User, NpgsqlDataSource Source)> _sources = [];

    public NpgsqlDataSource Of(string host, SessionKind kind)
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

    /// <summary>Opens a connection outside the pool.</summary>
    public async Task<NpgsqlConnection> OpenAsync(string host, SessionKind kind)
    {
        login.Refresh();
        try
        {
            return await Of(host, kind).OpenConnectionAsync().ConfigureAwait(false);
        }
        catch (NpgsqlException failed)
            when (PostgresHostName.IsSocket(host)
                && failed.InnerException is SocketException { SocketErrorCode: SocketError.AddressNotAvailable }
            )
        {
            throw new NpgsqlException($"{failed.Message}: there is no such socket"); // .NET says "Cannot assign requested address".
        }
        catch (Exception unread)
            when (unread
                    is CryptographicException
                        or UnauthorizedAccessException
                        or FileNotFoundException
                        or DirectoryNotFoundException
            )
        {
            throw new NpgsqlException(
                "A certificate, key or password file of the connection string cannot be read",
                unread
            );
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var (_, source) in _sources.Values)
                source.Dispose();
            _sources.Clear();
        }
    }

    /// <summary>Keeps firewalls from forgetting an idle connection, and ends one whose server has vanished.</summary>
    private static void KeepAlive(NpgsqlConnectionStringBuilder text)
    {
        text.TcpKeepAlive = true;
        if (text.TcpKeepAliveTime == 0)
            text.TcpKeepAliveTime = 15;
        if (text.TcpKeepAliveInterval == 0)
            text.TcpKeepAliveInterval = 5;
    }

    private NpgsqlDataSource Build(string host, SessionKind kind, string? user)
    {
        var builder = new NpgsqlDataSourceBuilder(connectionString);
        var text = builder.ConnectionStringBuilder;
        SetHost(text, host);
        text.Username = user;
        text.Enlist = false;
        text.Remove("Search Path"); // Set in the session instead: PgBouncer refuses it as a startup parameter.

        // A Unix socket rejects the options of TCP.
        if (host.Split(',', StringSplitOptions.TrimEntries).Any(PostgresHostName.IsSocket))
            text.TcpKeepAliveTime = text.TcpKeepAliveInterval = 0;
        else if (kind.IsProbed)
            KeepAlive(text);

        text.Pooling = kind == SessionKind.Pooled;
        if (text.Pooling)
        {
            text.NoResetOnClose = true; // A reset would undo the session's settings.
            if (!text.ShouldSerialize("Maximum Pool Size"))
                text.MaxPoolSize = Math.Max(PoolSize, text.MinPoolSize);
            initializePooled(host, builder);
        }
        else
        {
            text.KeepAlive = 0;
            text.Timeout = kind.ConnectSeconds;
            text.CommandTimeout = 0; // On a timeout Npgsql would cancel the statement; see StoreSession.
            text.ApplicationName = kind.Name;
        }

        if (!login.HasChangingPassword)
            return builder.Build();
        text.Password = text.Passfile = null; // Npgsql takes a provider only without these.
        return builder
            .UsePasswordProvider(
                _ => login.PasswordAsync().GetAwaiter().GetResult()!,
                async (_, _) => (await login.PasswordAsync().ConfigureAwait(false))!
            )
            .Build();
    }

    private static void SetHost(NpgsqlConnectionStringBuilder text, string host)
    {
        if (host.Contains(',', StringComparison.Ordinal))
            return;
        text.Remove("Target Session Attributes");
        // By itself a folder is taken as it is, since its name may end like a port.
        if (host == text.Host && PostgresHostName.IsSocket(host) && !PostgresHostName.IsSocketFile(host))
            return;
        var (name, port) = PostgresHostName.Split(host);
        text.Host = name;
        text.Port = port ?? text.Port;
    }
}
