using System.Diagnostics;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// The membership table on PostgreSQL. Each incarnation (one run of a node) holds an advisory lock on its connection.
/// The server releases the lock when the process or its machine is gone, which lets other nodes detect a crash.
/// </summary>
internal sealed class PostgresMembershipTable(StoreAddress store, NodeTimes times) : MembershipTable(store)
{
    private long _openedAt;
    private bool _holdsLock;
    private bool _knowsTimeline;

    /// <summary>
    /// Whether an incarnation holds its lock, in any database of the server or only in the session's.
    /// </summary>
    public static async Task<bool> IsLockedAsync(StoreSession db, long incarnationId, bool inAnyDatabase = true)
    {
        const string CountLocks =
            "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 1 "
            + "AND (CAST(classid AS bigint) << 32 | CAST(objid AS bigint)) = @life";
        const string InThisDatabase =
            " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";
        return await db.CountAsync(inAnyDatabase ? CountLocks : CountLocks + InThisDatabase, ("life", incarnationId))
                .ConfigureAwait(false) > 0;
    }

    protected override void Opened()
    {
        _openedAt = Stopwatch.GetTimestamp();
        _holdsLock = false;
        _knowsTimeline = false;
    }

    protected override async Task<StoreTransaction> BeginAsync(StoreSession db)
    {
        var transaction = await db.BeginAsync().ConfigureAwait(false);
        await db.RunAsync($"SELECT 1 FROM {Cluster} FOR UPDATE").ConfigureAwait(false);
        return transaction;
    }

    /// <remarks>
    /// The previous connection may still hold the lock, until the server notices its loss. The next heartbeat then
    /// tries again.
    /// </remarks>
    protected override async Task TakeLockAsync(StoreSession db) =>
        _holdsLock =
            await db.ScalarAsync("SELECT pg_try_advisory_lock(@id)", ("id", Self!.Id)).ConfigureAwait(false) is true;

    protected override void ReleaseLock() => _holdsLock = false; // Closing the connection has released it.

    protected override async Task WriteHeartbeatAsync(StoreSession db)
    {
        if (!_holdsLock)
            await TakeLockAsync(db).ConfigureAwait(false);
        if (!_knowsTimeline)
            Timeline = await Store.Engine.TimelineAsync(db).ConfigureAwait(false);
        _knowsTimeline = true; // The timeline cannot change while a session to a primary lasts.
        await db.RunAsync($"UPDATE {Incarnations} SET pulse = pulse + 1 WHERE id = @id", ("id", Self!.Id))
            .ConfigureAwait(false);
    }

    protected override bool MayProveCrashes(StoreSession db) =>
        Stopwatch.GetElapsedTime(_openedAt) >= times.LocksRetakenWithin;

    protected override async Task<IDisposable?> ProveCrashAsync(StoreSession db, Incarnation incarnation) =>
        await db.ScalarAsync("SELECT pg_try_advisory_xact_lock(@id)", ("id", incarnation.Id)).ConfigureAwait(false)
            is true
            ? new EndsWithTransaction()
            : null;

    private sealed class EndsWithTransaction : IDisposable
    {
        public void Dispose()
        {
            // The server frees the lock.
        }
    }
}
