using System.Data.Common;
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

    private Task? _abandoned;

    /// <inheritdoc cref="PostgresHosts.ChosenHost.Replaced" />
    public CancellationToken HostReplaced { get; init; }

    /// <summary>Called with the task of a statement that is abandoned.</summary>
    public Action<Task>? OnAbandoned { get; init; }

    public override bool IsUsable => _abandoned is null && !HostReplaced.IsCancellationRequested && base.IsUsable;

    protected override bool HasAbandoned => _abandoned is not null;

    protected override int CommandTimeout => 0;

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

    public override ValueTask DisposeAsync()
    {
        if (_abandoned is null)
            return base.DisposeAsync();
        _ = CloseAfterAsync(_abandoned);
        return ValueTask.CompletedTask;
    }

    private async Task CloseAfterAsync(Task abandoned)
    {
        await abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Connection.DisposeAsync().ConfigureAwait(false);
    }
}
