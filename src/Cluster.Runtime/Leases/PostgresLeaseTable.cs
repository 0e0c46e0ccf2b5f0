using ActorCluster.Storage;
using Akka.Coordination;
using Npgsql;

namespace ActorCluster.Leases;

/// <summary>
/// The lease table on PostgreSQL. The holder of leases shows that it is running by keeping an advisory lock in a
/// session of its own.
/// </summary>
/// <remarks>
/// A restart of the server releases all locks, so a free lock proves a crash only if the server has not restarted since
/// the lock was taken.
/// </remarks>
internal sealed class PostgresLeaseTable(StoreAddress store) : LeaseTable(store)
{
    /// <summary>
    /// Yields the id of the server's run, or 0 if this process has lost its own lock. The lock's session may end
    /// unnoticed while the process still renews its leases. The value 0 matches no run of the server, so other
    /// processes do not take that free lock as proof of a crash.
    /// </summary>
    protected override string ServerValue =>
        "(SELECT CASE WHEN pg_try_advisory_xact_lock(@life) THEN 0 ELSE @server END)";

    protected override bool HasLateStatements => true;

    /// <summary>
    /// Checks whether the table exists, because a role that may use it need not have the privilege to create it.
    /// </summary>
    protected override async Task<bool> IsProvidedAsync(StoreConnection connection) =>
        await connection
            .ReadAsync(db => db.CountAsync("SELECT count(to_regclass(@rows))", ("rows", Store.Table(Name))))
            .ConfigureAwait(false) > 0;

    protected override async Task<LivenessLock> TakeLockAsync(long incarnationId)
    {
        var db = await Store.OpenAsync(SessionKind.LeaseLock).ConfigureAwait(false);
        try
        {
            // The lock is taken in shared mode, because this process's previous session may still hold it until the
            // server notices that the session has ended.
            const string Take = $"SELECT {PostgresConnections.ServerRunIdSql} FROM pg_advisory_lock_shared(@life)";
            var liveness = new LivenessLock(await db.CountAsync(Take, ("life", incarnationId)).ConfigureAwait(false));
            _ = HoldAsync(liveness, (NpgsqlConnection)db.Connection);
            return liveness;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    protected override string CrashCondition(long incarnationId) =>
        $"AND doubted <= {Store.Sql.NowMs} AND server = {PostgresConnections.ServerRunIdSql} AND (SELECT "
        + "pg_try_advisory_xact_lock(@life))";

    protected override TimeSpan LockGracePeriod(LeaseSettings lease) =>
        HeldLease.DurationWithoutLock(lease.TimeoutSettings);

    /// <summary>
    /// Keeps the lock's connection open. When either the lock or the connection ends, the other is ended too.
    /// </summary>
    private static async Task HoldAsync(LivenessLock liveness, NpgsqlConnection connection)
    {
        try
        {
            while (true)
                await connection.WaitAsync(liveness.Released).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is OperationCanceledException || StoreUnavailableException.IsCause(cause))
        {
            liveness.Dispose();
            await connection.DisposeAsync().ConfigureAwait(false);
        }
    }
}
