using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>The user name and password for the next connection to PostgreSQL, which may change while a node runs. Thread-safe.</summary>
internal sealed class PostgresLogin(string connectionString)
{
    private static readonly TimeSpan CallbackMax = TimeSpan.FromSeconds(15);

    /// <summary>A callback may take longer than a connection may; the next attempt then finds its answer.</summary>
    private static readonly TimeSpan AnswerKept = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly DistinctReasons _failures = new();
    private volatile Credentials? _current;
    private Task<(string Password, long At)>? _answer;

    /// <summary>The file that the connection string came from; null for none.</summary>
    public string? File { get; set; }

    /// <summary>The application's source of passwords, which wins over all others; null for none. Set it before the first connection.</summary>
    public Func<CancellationToken, ValueTask<string>>? Callback { get; set; }

    /// <summary>Logs what the callback threw. That text goes nowhere else, since anybody can read why a node is not ready.</summary>
    public Action<string> CallbackFailed { get; set; } = static _ => { };

    /// <summary>As of the last <see cref="Refresh"/>.</summary>
    public string? User => Current.User;

    /// <summary>False also with <c>Passfile</c>, which Npgsql itself reads for each connection.</summary>
    public bool HasChangingPassword => Callback is not null || (File is not null && Current.Password is not null);

    private Credentials Current => _current ??= new Credentials(new NpgsqlConnectionStringBuilder(connectionString));

    /// <summary>Reads the file again. Its credentials count only if it still names the same database.</summary>
    public void Refresh()
    {
        // A named pipe has no length. It was read at the start, and opening it again would block.
        if (File is null || new FileInfo(File) is { Exists: true, Length: 0 })
            return;
        try
        {
            var read = new Credentials(PostgresText.Parse(SecretFiles.Read("Cluster:Store:PostgresFile", File)));
            if (read.Place == Current.Place)
                _current = read;
        }
        catch (Exception unread) when (unread is ClusterStartException or FormatException or RegexMatchTimeoutException)
        {
            // It is being replaced. If the last credentials are no longer valid, the server's rejection is reported.
        }
    }

    /// <summary>Null if none is configured.</summary>
    /// <exception cref="NpgsqlException">The callback failed.</exception>
    public async Task<string?> PasswordAsync()
    {
        if (Callback is { } callback)
            return (await AnswerAsync(callback).ConfigureAwait(false)).Password;
        Refresh();
        return Current.Password;
    }

    private async Task<(string, long)> AskAsync(Func<CancellationToken, ValueTask<string>> callback)
    {
        using var limit = new CancellationTokenSource(CallbackMax);
        var cancel = limit.Token;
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
                    $"The callback of WithStorePassword gave no answer within {CallbackMax.TotalSeconds} s"
                );
            if (StoreErrors.WithCauses(cause) is var reason && _failures.IsNew(reason))
                CallbackFailed(OneLine.Of(reason));
            throw new NpgsqlException($"The callback of WithStorePassword failed with {cause.GetType().Name}");
        }
    }

    /// <summary>Connections that open together share one call.</summary>
    private Task<(string Password, long At)> AnswerAsync(Func<CancellationToken, ValueTask<string>> callback)
    {
        lock (_lock)
        {
            var isCurrent =
                _answer is { IsCompleted: false }
                || (
                    _answer is { IsCompletedSuccessfully: true }
                    && Stopwatch.GetElapsedTime(_answer.Result.At) < AnswerKept
                );
            return isCurrent ? _answer! : _answer = AskAsync(callback);
        }
    }

    /// <summary>Not a record, whose text would show the password.</summary>
    private sealed class Credentials(NpgsqlConnectionStringBuilder text)
    {
        public string Place { get; } = $"{text.Host} {text.Port} {text.Database}";

        public string? User { get; } = text.Username;

        public string? Password { get; } = text.Password;
    }
}
