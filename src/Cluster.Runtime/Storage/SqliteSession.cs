using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>A session on SQLite, whose driver blocks the calling thread and enforces the time limit.</summary>
/// <param name="connection">Open before the first statement.</param>
/// <param name="transaction">Ended by the caller that began it; null for none.</param>
/// <param name="secondsMax">For one statement; 0 for no limit.</param>
internal sealed class SqliteSession(DbConnection connection, DbTransaction? transaction, int secondsMax = 0)
    : StoreSession(connection, transaction)
{
    protected override int CommandTimeout => secondsMax;

    public override async Task<StoreTransaction> BeginAsync()
    {
        await Task.Run(() => RunAsync("BEGIN IMMEDIATE")).ConfigureAwait(false);
        return new StoreTransaction(this);
    }

    public override Task<T> AwaitAsync<T>(Func<Task<T>> run) => run();
}
