using System.Data.Common;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>A session on PostgreSQL, which never cancels a statement.</summary>
/// <remarks>
/// A cancelled commit stops waiting for the synchronous standby and becomes visible all the same, so users could see a message
/// that a fail-over then loses. A statement that takes too long is abandoned instead, and the session is of no more use.
/// </remarks>
/// <param name="connection">Open.</param>
/// <param name="transaction">Ended by the caller that began it; null for none.</param>
/// <param name="secondsMax">For one statement; 0 for no limit.</param>
internal sealed class PostgresSession(DbConnection connection, DbTransaction? transaction, int secondsMax = 0)
    : StoreSession(connection, transaction)
{
    public const string TakenOver = "Another database host has taken over.";

    private Task? _abandoned;

    /// <inheritdoc cref="PostgresHosts.Choice.Left" />
    public CancellationToken Left { get; init; }

    /// <summary>Told of a statement that is abandoned.</summary>
    public Action<Task>? Abandoned { get; init; }

    public override bool IsUsable => _abandoned is null && !Left.IsCancellationRequested && base.IsUsable;

    protected override bool HasAbandoned => _abandoned is not null;

    protected override int CommandTimeout => 0;

    public override async Task<StoreTransaction> BeginAsync()
    {
        // Whatever the server's default is: what is read after a wait for a lock must be current.
        await RunAsync("BEGIN ISOLATION LEVEL READ COMMITTED").ConfigureAwait(false);
        return new StoreTransaction(this);
    }

    public override async Task<T> AwaitAsync<T>(Func<Task<T>> run)
    {
        if (!IsUsable)
            throw new NpgsqlException("The connection to the database has ended.");
        var running = run();
        var limit = secondsMax > 0 ? TimeSpan.FromSeconds(secondsMax) : Timeout.InfiniteTimeSpan;
        await ((Task)running).WaitAsync(limit, Left).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (running.IsCompleted)
            return await running.ConfigureAwait(false);
        _abandoned = running;
        Abandoned?.Invoke(running);
        throw new TimeoutException(Left.IsCancellationRequested ? TakenOver : $"No answer within {secondsMax} s.");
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
