using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Membership;

/// <summary>A lock that is released when its process ends. It shows others that the holder of leases is running.</summary>
internal sealed class LivenessLock : IDisposable
{
    /// <summary>
    /// Identifies this run of the PostgreSQL server. A lock from an earlier run proves nothing by being free.
    /// </summary>
    public const string ThisServer = PostgresConnections.ThisServer;

    private readonly CancellationTokenSource _ended = new();

    private LivenessLock(long server) => Server = server;

    /// <summary>The run of the server in which it was taken; 0 on SQLite.</summary>
    public long Server { get; }

    public bool IsHeld => !_ended.IsCancellationRequested;

    public static async Task<LivenessLock> TakeAsync(StoreAddress store, long incarnationId)
    {
        if (store.IsPostgres) return await InSessionAsync(store, incarnationId).ConfigureAwait(false);
        Directory.CreateDirectory(SqliteMembershipTable.FolderOf(store));
        var (taken, file) = (new LivenessLock(0), Open(store, incarnationId));
        taken._ended.Token.Register(file.Dispose);
        if (!IsFileFree(store, incarnationId)) return taken;
        taken.Dispose();
        throw new IOException(
            $"{SqliteMembershipTable.FolderOf(store)} is on a file system that keeps no locks. Put the database on a local disk.");
    }

    /// <summary>For SQLite: whether an incarnation has ended.</summary>
    public static bool IsFileFree(StoreAddress store, long incarnationId)
    {
        try
        {
            Open(store, incarnationId).Dispose();
            return true;
        }
        catch (Exception held) when (held is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public void Dispose() => _ended.Cancel();

    private static FileStream Open(StoreAddress store, long incarnationId) =>
        new(Path.Combine(SqliteMembershipTable.FolderOf(store), $"{incarnationId:x16}.leases"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 0, FileOptions.DeleteOnClose);

    private static async Task<LivenessLock> InSessionAsync(StoreAddress store, long incarnationId)
    {
        var db = await store.OpenAsync(SessionKind.LeaseLock).ConfigureAwait(false);
        try
        {
            // The lock is shared, because the server may not have noticed yet that the previous session has ended.
            var taken = new LivenessLock(await db.CountAsync($"SELECT {ThisServer} FROM pg_advisory_lock_shared(@life)", ("life", incarnationId)).ConfigureAwait(false));
            _ = taken.EndWithAsync((NpgsqlConnection)db.Connection);
            return taken;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task EndWithAsync(NpgsqlConnection connection)
    {
        try
        {
            while (true) await connection.WaitAsync(_ended.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is OperationCanceledException || StoreUnavailableException.IsCause(cause))
        {
            Dispose();
            await connection.DisposeAsync().ConfigureAwait(false);
        }
    }
}
