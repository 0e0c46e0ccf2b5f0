using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>A session on SQLite, whose driver blocks the calling thread and enforces the time limit.</summary>
/// <param name="connection">The connection, which must be open before the first statement.</param>
/// <param name="transaction">A transaction that the caller has begun and will end; null for none.</param>
/// <param name="timeoutSeconds">The timeout of one statement; 0 for no limit.</param>
internal sealed class SqliteSession(DbConnection connection, DbTransaction? transaction, int timeoutSeconds = 0)
    : StoreSession(connection, transaction)
{
    protected override int CommandTimeout => timeoutSeconds;

    public override async Task<StoreTransaction> BeginAsync()
    {
        await Task.Run(() => RunAsync("BEGIN IMMEDIATE")).ConfigureAwait(false);
        return new StoreTransaction(this);
    }

    public override Task<T> RunWithTimeoutAsync<T>(Func<Task<T>> run) => run();
}
