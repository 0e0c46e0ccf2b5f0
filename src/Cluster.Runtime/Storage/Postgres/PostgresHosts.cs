using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Chooses the host of a connection string that accepts writes, and keeps it until it fails. Thread-safe.
/// </summary>
/// <remarks>
/// This class passes Npgsql one host at a time. Given several, Npgsql reconnects to an unresponsive host every 10
/// seconds, and marks a healthy host as down when one session is terminated.
/// </remarks>
internal sealed class PostgresHosts
{
    public const string ReadOnlyMessage =
        "The database does not accept writes: it is a standby or in recovery, or default_transaction_read_only is on. "
        + "Promote the standby, turn that setting off, or list the primary too (Host=db1,db2).";

    /// <summary>
    /// For this time after a search has begun, a writable host is chosen only once the hosts before it in the search
    /// order have replied. After that, the search stops waiting for them.
    /// </summary>
    private static readonly TimeSpan PrecedenceWindow = TimeSpan.FromSeconds(1);

    /// <summary>
    /// While one host does not reply, read-only hosts are probed again at this interval, because one of them may be
    /// about to be promoted.
    /// </summary>
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private readonly Func<string, Task<NpgsqlConnection>> _open;
    private readonly string[] _hosts;
    private volatile ChosenHost? _current;
    private Task<ChosenHost>? _search;

    /// <param name="connectionString">The connection string that lists the hosts.</param>
    /// <param name="open">Opens a connection to one host, for a probe.</param>
    public PostgresHosts(string connectionString, Func<string, Task<NpgsqlConnection>> open)
    {
        _open = open;
        var builder = new NpgsqlConnectionStringBuilder(connectionString);
        // The command-line tool may be pointed at a standby on purpose. Npgsql then chooses the host.
        var wantsPrimary = builder.TargetSessionAttributes is null or "read-write" or "primary";
        _hosts = wantsPrimary
            ? builder.Host!.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            : [builder.Host!];
        if (_hosts is [var only])
            _current = new ChosenHost(only);
    }

    public bool AreSeveral => _hosts.Length > 1;

    /// <summary>The host in use; null before the first search.</summary>
    public ChosenHost? Current => _current;

    /// <summary>
    /// Probes all hosts in parallel, and returns the one to use. Concurrent callers share one search.
    /// </summary>
    /// <exception cref="NpgsqlException">No host accepts writes.</exception>
    public Task<ChosenHost> FindAsync()
    {
        lock (_lock)
            return _search is { IsCompleted: false } running ? running : _search = Task.Run(SearchAsync);
    }

    private async Task<ChosenHost> SearchAsync()
    {
        // The host in use comes first. If it accepts writes again although a standby was promoted meanwhile, there are
        // two diverging primaries, and this node must stay with the one that it has been writing to.
        var hosts = _hosts.OrderBy(host => host != _current?.Host).ToList();
        var precedence = Task.Delay(PrecedenceWindow);
        var firstProbes = hosts.ConvertAll(ProbeAsync);
        var searchEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var stopProbing = Task.WhenAny(Task.WhenAll(firstProbes), searchEnded.Task);
        var probes = hosts.Zip(firstProbes, (host, probe) => ProbeAgainAsync(host, probe, stopProbing)).ToList();
        await foreach (var probe in Task.WhenEach(probes).ConfigureAwait(false))
        {
            if (probe.Result is not null)
                continue;
            // This host is writable, but a host that precedes it wins if that turns out to be writable in time.
            await Task.WhenAny(Task.WhenAll(firstProbes.Take(probes.IndexOf(probe))), precedence).ConfigureAwait(false);
            searchEnded.SetResult();
            await Task.WhenAll(probes.Where((_, i) => firstProbes[i] is { IsCompleted: true, Result: null }))
                .ConfigureAwait(false);
            return Choose(hosts[probes.FindIndex(p => p is { IsCompleted: true, Result: null })]);
        }

        var failures = probes.ConvertAll(probe => probe.Result!);
        throw failures.Find(cause => cause is PostgresException { IsTransient: false })
            ?? new NpgsqlException(
                string.Join(" ", hosts.Zip(failures, (host, cause) => $"{host}: {StoreErrors.Describe(cause)}."))
            );
    }

    private ChosenHost Choose(string host)
    {
        var previous = _current;
        if (previous?.Host == host)
        {
            previous.HasFailed = false;
            return previous;
        }

        var choice = _current = new ChosenHost(host);
        previous?.MarkReplaced();
        return choice;
    }

    /// <summary>
    /// Probes a standby until it accepts writes or the search is over. Returns the last failure; null on success.
    /// </summary>
    private async Task<Exception?> ProbeAgainAsync(string host, Task<Exception?> firstProbe, Task stopProbing)
    {
        var failure = await firstProbe.ConfigureAwait(false);
        while (
            failure?.Message == ReadOnlyMessage
            && await Task.WhenAny(stopProbing, Task.Delay(ProbeInterval)).ConfigureAwait(false) != stopProbing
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
                : new NpgsqlException(ReadOnlyMessage);
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            return cause;
        }
    }

    /// <summary>A chosen host, for as long as it is in use.</summary>
    internal sealed class ChosenHost(string host)
    {
        private readonly CancellationTokenSource _replaced = new();
        private (long Id, CancellationTokenSource Replaced)? _server;

        public string Host => host;

        /// <summary>
        /// Whether a connection to the host has failed, and no search has confirmed it since. New sessions then search
        /// all hosts instead of waiting for this one.
        /// </summary>
        public bool HasFailed { get; set; }

        /// <summary>
        /// Cancelled when another host has replaced this one. Nothing more may be sent to this host then.
        /// </summary>
        public CancellationToken Replaced => _replaced.Token;

        public void MarkReplaced() => _ = _replaced.CancelAsync();

        /// <summary>Records which server a new connection has found under the host's name.</summary>
        /// <returns>
        /// A token that is cancelled when this host or this server is replaced, and whether the name led to another
        /// server before.
        /// </returns>
        public (CancellationToken Replaced, bool HasChanged) RecordServer(long server)
        {
            lock (_replaced)
            {
                var previous = _server;
                if (previous?.Id == server)
                    return (previous.Value.Replaced.Token, false);
                _server = (server, CancellationTokenSource.CreateLinkedTokenSource(Replaced));
                _ = previous?.Replaced.CancelAsync();
                return (_server.Value.Replaced.Token, previous is not null);
            }
        }
    }
}
