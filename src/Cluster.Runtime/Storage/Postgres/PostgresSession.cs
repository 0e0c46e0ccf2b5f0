using System.Data.Common;
using System.Diagnostics;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>A session on PostgreSQL, which never cancels a statement.</summary>
/// <remarks>
/// A cancelled commit stops waiting for the synchronous standby but still becomes visible, so users could see a message
/// that a failover then loses. A statement that takes too long is abandoned instead: it keeps running, and the session
/// can no longer be used.
/// </remarks>
/// <param name="connection">An open connection.</param>
/// <param name="transaction">A transaction that the caller has begun and will end; null for none.</param>
/// <param name="timeoutSeconds">The timeout of one statement; 0 for no limit.</param>
internal sealed class PostgresSession(DbConnection connection, DbTransaction? transaction, int timeoutSeconds = 0)
    : StoreSession(connection, transaction)
{
    public const string TakenOverMessage = "Another database host has taken over.";

    /// <summary>A proxy or an administrator may have closed a connection that was idle for this long.</summary>
    private static readonly TimeSpan TestAfterIdle = TimeSpan.FromSeconds(5);

    private Task? _abandoned;
    private Func<PostgresSession?, ValueTask>? _giveBack;
    private bool _isDisposed;
    private long _usedAt = Stopwatch.GetTimestamp();

    /// <inheritdoc cref="PostgresHosts.ChosenHost.Replaced" />
    public CancellationToken HostReplaced { get; init; }

    /// <summary>Called with the task of a statement that is abandoned.</summary>
    public Action<Task>? OnAbandoned { get; init; }

    public override bool IsUsable =>
        !_isDisposed && _abandoned is null && !HostReplaced.IsCancellationRequested && base.IsUsable;

    public override bool IsBorrowed => _giveBack is not null;

    protected override bool HasAbandoned => _abandoned is not null;

    protected override int CommandTimeout => 0;

    /// <summary>Returns whether a write may rely on the session, which is tested if it has been idle.</summary>
    public async ValueTask<bool> CanReuseAsync()
    {
        if (!IsUsable || Stopwatch.GetElapsedTime(_usedAt) < TestAfterIdle)
            return IsUsable;
        var ping = RunAsync("SELECT 1");
        await ((Task)ping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ping.IsCompletedSuccessfully;
    }

    /// <summary>
    /// Makes the disposal end only this session, and pass a new one on its connection to a callback, or null if the
    /// connection has failed.
    /// </summary>
    public PostgresSession Lend(Func<PostgresSession?, ValueTask> giveBack)
    {
        _giveBack = giveBack;
        return this;
    }

    /// <summary>
    /// Runs a connection's first statement, which changes no data and so may be cancelled. A pooler would otherwise keep
    /// each abandoned attempt in its queue.
    /// </summary>
    public Task<object?> RunFirstAsync(string sql)
    {
        var command = new NpgsqlCommand(sql, (NpgsqlConnection)Connection) { CommandTimeout = timeoutSeconds };
        return RunWithTimeoutAsync(() => command.ExecuteScalarAsync());
    }

    public override async Task<StoreTransaction> BeginAsync()
    {
        // The level is explicit, because a read after waiting for a lock must see current data.
        await RunAsync("BEGIN ISOLATION LEVEL READ COMMITTED").ConfigureAwait(false);
        return new StoreTransaction(this);
    }

    public override async Task<T> RunWithTimeoutAsync<T>(Func<Task<T>> run)
    {
        if (!IsUsable)
            throw new NpgsqlException("The connection to the database has ended.");
        _usedAt = Stopwatch.GetTimestamp();
        var running = run();
        var limit = timeoutSeconds > 0 ? TimeSpan.FromSeconds(timeoutSeconds) : Timeout.InfiniteTimeSpan;
        await ((Task)running).WaitAsync(limit, HostReplaced).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (running.IsCompleted)
            return await running.ConfigureAwait(false);
        _abandoned = running;
        OnAbandoned?.Invoke(running);
        throw new TimeoutException(
            HostReplaced.IsCancellationRequested ? TakenOverMessage : $"No answer within {timeoutSeconds} s."
        );
    }

    public override async ValueTask DisposeAsync()
    {
        if (_isDisposed)
            return;
        var next =
            IsBorrowed && IsUsable
                ? new PostgresSession(Connection, null, timeoutSeconds)
                {
                    HostReplaced = HostReplaced,
                    OnAbandoned = OnAbandoned,
                }
                : null;
        _isDisposed = true;
        try
        {
            if (_abandoned is not null)
                _ = CloseAfterAsync(_abandoned);
            else if (next is null)
                await base.DisposeAsync().ConfigureAwait(false);
        }
        finally
        {
            if (_giveBack is not null)
                await _giveBack(next).ConfigureAwait(false);
        }
    }

    private async Task CloseAfterAsync(Task abandoned)
    {
        await abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Connection.DisposeAsync().ConfigureAwait(false);
    }
}
