using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Chooses the host of a connection string that takes writes, and keeps it until it fails. Thread-safe.</summary>
/// <remarks>
/// Npgsql is only ever given one host. With several it dials a silent host again every 10 seconds, and marks a healthy host as down when one
/// session is terminated.
/// </remarks>
internal sealed class PostgresHosts
{
    public const string ReadOnly =
        "The database takes no writes: it is a standby, or in recovery, or default_transaction_read_only is on. "
        + "Promote it or turn that off, or name the primary too (Host=db1,db2).";

    /// <summary>So long after a search began, a host that takes writes waits for the answer of one that is listed before it.</summary>
    private static readonly TimeSpan Precedence = TimeSpan.FromSeconds(1);

    /// <summary>While a host is silent, the others are asked again so often, since one of them may be about to be promoted.</summary>
    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private readonly Func<string, Task<NpgsqlConnection>> _open;
    private readonly string[] _hosts;
    private volatile Choice? _current;
    private Task<Choice>? _search;

    /// <param name="connectionString">Names the hosts.</param>
    /// <param name="open">Connects to one of them, for a probe.</param>
    public PostgresHosts(string connectionString, Func<string, Task<NpgsqlConnection>> open)
    {
        _open = open;
        var text = new NpgsqlConnectionStringBuilder(connectionString);
        // The tool may be sent to a standby on purpose; that choice stays Npgsql's.
        var wantsPrimary = text.TargetSessionAttributes is null or "read-write" or "primary";
        _hosts = wantsPrimary
            ? text.Host!.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            : [text.Host!];
        if (_hosts is [var only])
            _current = new Choice(only);
    }

    public bool AreSeveral => _hosts.Length > 1;

    /// <summary>The host in use; null before the first search.</summary>
    public Choice? Current => _current;

    /// <summary>Asks all hosts at once. Callers that come meanwhile share the search.</summary>
    /// <exception cref="NpgsqlException">No host takes writes.</exception>
    public Task<Choice> FindAsync()
    {
        lock (_lock)
            return _search is { IsCompleted: false } running ? running : _search = Task.Run(SearchAsync);
    }

    private async Task<Choice> SearchAsync()
    {
        // The host in use comes first: if it has recovered, a promoted standby beside it is another database.
        var hosts = _hosts.OrderBy(host => host != _current?.Host).ToList();
        var precedence = Task.Delay(Precedence);
        var first = hosts.ConvertAll(ProbeAsync);
        var isOver = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var until = Task.WhenAny(Task.WhenAll(first), isOver.Task);
        var probes = hosts.Zip(first, (host, probe) => ProbeAgainAsync(host, probe, until)).ToList();
        await foreach (var probe in Task.WhenEach(probes).ConfigureAwait(false))
        {
            if (probe.Result is not null)
                continue;
            await Task.WhenAny(Task.WhenAll(first.Take(probes.IndexOf(probe))), precedence).ConfigureAwait(false);
            isOver.SetResult();
            await Task.WhenAll(probes.Where((_, i) => first[i] is { IsCompleted: true, Result: null }))
                .ConfigureAwait(false);
            return Choose(hosts[probes.FindIndex(p => p is { IsCompleted: true, Result: null })]);
        }

        var failures = probes.ConvertAll(probe => probe.Result!);
        throw failures.Find(cause => cause is PostgresException { IsTransient: false })
            ?? new NpgsqlException(
                string.Join(" ", hosts.Zip(failures, (host, cause) => $"{host}: {StoreErrors.Describe(cause)}."))
            );
    }

    private Choice Choose(string host)
    {
        var before = _current;
        if (before?.Host == host)
        {
            before.HasFailed = false;
            return before;
        }

        var choice = _current = new Choice(host);
        before?.Leave();
        return choice;
    }

    /// <summary>Asks a standby again until it takes writes, or the search is over. Returns the last answer.</summary>
    private async Task<Exception?> ProbeAgainAsync(string host, Task<Exception?> first, Task until)
    {
        var failure = await first.ConfigureAwait(false);
        while (
            failure?.Message == ReadOnly
            && await Task.WhenAny(until, Task.Delay(AskAgainAfter)).ConfigureAwait(false) != until
        )
            failure = await ProbeAsync(host).ConfigureAwait(false);
        return failure;
    }

    /// <returns>Why the host cannot be used; null if it can.</returns>
    private async Task<Exception?> ProbeAsync(string host)
    {
        try
        {
            await using var connection = await _open(host).ConfigureAwait(false);
            await using var command = new NpgsqlCommand("SHOW transaction_read_only", connection)
            {
                CommandTimeout = SessionKind.HostProbe.StatementSeconds,
            };
            return await command.ExecuteScalarAsync().ConfigureAwait(false) is "off"
                ? null
                : new NpgsqlException(ReadOnly);
        }
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
        {
            return cause;
        }
    }

    /// <summary>A host, for as long as it is in use.</summary>
    internal sealed class Choice(string host)
    {
        private readonly CancellationTokenSource _left = new();
        private (long Id, CancellationTokenSource Left)? _server;

        public string Host => host;

        /// <summary>A connection to it has failed, and no search has confirmed it since. New sessions do not wait for it alone.</summary>
        public bool HasFailed { get; set; }

        /// <summary>Cancelled when another host has taken its place: nothing more may be sent to this one.</summary>
        public CancellationToken Left => _left.Token;

        public void Leave() => _ = _left.CancelAsync();

        /// <summary>Notes which server a new connection has found behind the host's name.</summary>
        /// <returns>A token that is cancelled when this host or this server is given up, and whether another server was there before.</returns>
        public (CancellationToken Left, bool HasChanged) Reached(long server)
        {
            lock (_left)
            {
                var before = _server;
                if (before?.Id == server)
                    return (before.Value.Left.Token, false);
                _server = (server, CancellationTokenSource.CreateLinkedTokenSource(Left));
                _ = before?.Left.CancelAsync();
                return (_server.Value.Left.Token, before is not null);
            }
        }
    }
}
