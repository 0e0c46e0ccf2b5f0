using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// The user name and password for the next connection to PostgreSQL, which may change while a node runs. Thread-safe.
/// </summary>
internal sealed class PostgresLogin(string connectionString)
{
    private static readonly TimeSpan CallbackTimeout = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long a password from the callback is reused. The callback may outlast a connection's timeout, and the next
    /// attempt then uses its result.
    /// </summary>
    private static readonly TimeSpan PasswordCachedFor = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly DistinctReasons _failures = new();
    private volatile Credentials? _current;
    private Task<(string Password, long At)>? _lastCall;

    /// <summary>The file that the connection string came from; null for none.</summary>
    public string? File { get; set; }

    /// <summary>
    /// The application's password callback, which takes precedence over all other sources; null for none. Set it before
    /// the first connection.
    /// </summary>
    public Func<CancellationToken, ValueTask<string>>? Callback { get; set; }

    /// <summary>
    /// Logs the message of an exception that the callback threw. The message goes only to the log, because it may be
    /// confidential. The connection's error names just the exception's type, since it appears in the health check,
    /// which can be read without signing in.
    /// </summary>
    public Action<string> CallbackFailed { get; set; } = static _ => { };

    /// <summary>The user name as of the last <see cref="Refresh"/>.</summary>
    public string? User => Current.User;

    /// <summary>
    /// Whether the password comes from the callback or the file. It is false for <c>Passfile</c>, which Npgsql itself
    /// reads for each connection.
    /// </summary>
    public bool HasChangingPassword => Callback is not null || (File is not null && Current.Password is not null);

    private Credentials Current => _current ??= new Credentials(new NpgsqlConnectionStringBuilder(connectionString));

    /// <summary>Reads the file again. Its credentials are used only if it still names the same database.</summary>
    public void Refresh()
    {
        // A file of length 0 may be a named pipe. The pipe was read at the start, and opening it again would block.
        if (File is null || new FileInfo(File) is { Exists: true, Length: 0 })
            return;
        try
        {
            var reread = new Credentials(
                PostgresConnectionString.Parse(SecretFiles.Read("Cluster:Store:PostgresFile", File))
            );
            if (reread.Location == Current.Location)
                _current = reread;
        }
        catch (Exception cause) when (cause is ClusterStartException or FormatException or RegexMatchTimeoutException)
        {
            // The file is being replaced. If the last credentials are no longer valid, the server's rejection is
            // reported.
        }
    }

    /// <summary>Returns the current password; null if none is configured.</summary>
    /// <exception cref="NpgsqlException">The callback failed.</exception>
    public async Task<string?> PasswordAsync()
    {
        if (Callback is { } callback)
            return (await GetCallbackResultAsync(callback).ConfigureAwait(false)).Password;
        Refresh();
        return Current.Password;
    }

    private async Task<(string, long)> InvokeCallbackAsync(Func<CancellationToken, ValueTask<string>> callback)
    {
        using var timeout = new CancellationTokenSource(CallbackTimeout);
        var cancel = timeout.Token;
        try
        {
            var password = await Task.Run(() => callback(cancel).AsTask(), cancel)
                .WaitAsync(cancel)
                .ConfigureAwait(false);
            _failures.Clear();
            return (password, Stopwatch.GetTimestamp());
        }
        catch (Exception cause)
        {
            if (cancel.IsCancellationRequested)
                throw new NpgsqlException(
                    $"The callback of WithStorePassword did not return within {CallbackTimeout.TotalSeconds} s"
                );
            if (StoreErrors.DescribeWithCauses(cause) is var reason && _failures.IsNew(reason))
                CallbackFailed(OneLine.Sanitize(reason));
            throw new NpgsqlException($"The callback of WithStorePassword failed with {cause.GetType().Name}");
        }
    }

    /// <summary>
    /// Returns a running or recent call of the callback, or starts one, so that connections that open together share
    /// it.
    /// </summary>
    private Task<(string Password, long At)> GetCallbackResultAsync(Func<CancellationToken, ValueTask<string>> callback)
    {
        lock (_lock)
        {
            var isCurrent =
                _lastCall is { IsCompleted: false }
                || (
                    _lastCall is { IsCompletedSuccessfully: true }
                    && Stopwatch.GetElapsedTime(_lastCall.Result.At) < PasswordCachedFor
                );
            return isCurrent ? _lastCall! : _lastCall = InvokeCallbackAsync(callback);
        }
    }

    /// <summary>
    /// The credentials of a connection string. It is not a record, because a record's ToString would show the password.
    /// </summary>
    private sealed class Credentials(NpgsqlConnectionStringBuilder builder)
    {
        public string Location { get; } = $"{builder.Host} {builder.Port} {builder.Database}";

        public string? User { get; } = builder.Username;

        public string? Password { get; } = builder.Password;
    }
}
