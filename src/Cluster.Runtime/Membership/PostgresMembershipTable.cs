using System.Diagnostics;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Membership;

/// <summary>
/// On PostgreSQL, an incarnation holds an advisory lock on its connection. The server releases it when the process or
/// its machine is gone.
/// </summary>
internal sealed class PostgresMembershipTable(StoreAddress store, NodeTimes times) : MembershipTable(store)
{
    private long _openedAt;
    private bool _holdsLock;
    private bool _knowsTimeline;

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
        _holdsLock = await db.AskAsync("SELECT pg_try_advisory_lock(@id)", ("id", Self!.Id)).ConfigureAwait(false) is true;

    protected override void ReleaseLock() => _holdsLock = false; // Closing the connection has released it.

    protected override async Task WriteHeartbeatAsync(StoreSession db)
    {
        if (!_holdsLock) await TakeLockAsync(db).ConfigureAwait(false);
        if (!_knowsTimeline) Timeline = await TimelineAsync(db).ConfigureAwait(false);
        _knowsTimeline = true; // It cannot change while a session to a primary lasts.
        await db.RunAsync($"UPDATE {Incarnations} SET pulse = pulse + 1 WHERE id = @id", ("id", Self!.Id)).ConfigureAwait(false);
    }

    protected override bool MayProveCrashes(StoreSession db) => Stopwatch.GetElapsedTime(_openedAt) >= times.LocksRetakenWithin;

    protected override async Task<IDisposable?> ProveCrashAsync(StoreSession db, Incarnation incarnation) =>
        await db.AskAsync("SELECT pg_try_advisory_xact_lock(@id)", ("id", incarnation.Id)).ConfigureAwait(false) is true
            ? new EndsWithTransaction()
            : null;

    /// <summary>Changes when a standby is promoted; empty if the service does not tell.</summary>
    /// <exception cref="NpgsqlException">Any other failure, such as the server's shutdown.</exception>
    public static async Task<string> TimelineAsync(StoreSession db)
    {
        try
        {
            return (string)(await db.AskAsync("SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)").ConfigureAwait(false))!;
        }
        catch (PostgresException refused) when (refused.SqlState
            is PostgresErrorCodes.InsufficientPrivilege or PostgresErrorCodes.UndefinedFunction or PostgresErrorCodes.FeatureNotSupported
            or PostgresErrorCodes.ObjectNotInPrerequisiteState or PostgresErrorCodes.InternalError)
        {
            return "";
        }
    }

    private sealed class EndsWithTransaction : IDisposable
    {
        public void Dispose()
        {
            // The server frees the lock.
        }
    }
}
