using ActorCluster.Storage;
using Akka.Coordination;
using Npgsql;

namespace ActorCluster.Leases;

/// <summary>On PostgreSQL, the holder of leases keeps an advisory lock in a session of its own.</summary>
/// <remarks>A lock that was taken in an earlier run of the server proves nothing by being free.</remarks>
internal sealed class PostgresLeaseTable(StoreAddress store) : LeaseTable(store)
{
    /// <summary>The lock's session may end unnoticed. A lock that is free while its holder still writes must prove nothing later.</summary>
    protected override string ServerValue =>
        "(SELECT CASE WHEN pg_try_advisory_xact_lock(@life) THEN 0 ELSE @server END)";

    protected override bool HasLateStatements => true;

    /// <summary>A role that was given the table need not have the privilege to create it.</summary>
    protected override async Task<bool> IsProvidedAsync(StoreLine line) =>
        await line.ReadAsync(db => db.CountAsync("SELECT count(to_regclass(@rows))", ("rows", Store.Table(Name))))
            .ConfigureAwait(false) > 0;

    protected override async Task<LivenessLock> TakeLockAsync(long incarnationId)
    {
        var db = await Store.OpenAsync(SessionKind.LeaseLock).ConfigureAwait(false);
        try
        {
            // The lock is shared, because the server may not have noticed yet that the previous session has ended.
            const string Take = $"SELECT {PostgresConnections.ThisServer} FROM pg_advisory_lock_shared(@life)";
            var taken = new LivenessLock(await db.CountAsync(Take, ("life", incarnationId)).ConfigureAwait(false));
            _ = HoldAsync(taken, (NpgsqlConnection)db.Connection);
            return taken;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    protected override string CrashCondition(long incarnationId) =>
        $"AND doubted <= {Store.Sql.NowMs} AND server = {PostgresConnections.ThisServer} AND (SELECT pg_try_advisory_xact_lock(@life))";

    protected override TimeSpan LockGracePeriod(LeaseSettings lease) => LeaseHold.WithoutLock(lease.TimeoutSettings);

    /// <summary>Ends the lock and its connection together, whichever ends first.</summary>
    private static async Task HoldAsync(LivenessLock taken, NpgsqlConnection connection)
    {
        try
        {
            while (true)
                await connection.WaitAsync(taken.Released).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is OperationCanceledException || StoreUnavailableException.IsCause(cause))
        {
            taken.Dispose();
            await connection.DisposeAsync().ConfigureAwait(false);
        }
    }
}
