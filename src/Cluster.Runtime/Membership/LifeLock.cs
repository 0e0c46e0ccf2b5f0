using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Membership;

/// <summary>Shows others that the holder of leases lives: a lock that ends with its process.</summary>
internal sealed class LifeLock : IDisposable
{
    /// <summary>A lock that was taken in another run of a PostgreSQL server proves nothing by being free.</summary>
    public const string ThisServer = PostgresConnections.ThisServer;

    private readonly CancellationTokenSource _ended = new();

    private LifeLock(long server) => Server = server;

    /// <summary>Where it was taken; 0 on SQLite.</summary>
    public long Server { get; }

    public bool IsHeld => !_ended.IsCancellationRequested;

    public static async Task<LifeLock> TakeAsync(StoreAddress store, long life)
    {
        if (store.IsPostgres) return await InSessionAsync(store, life).ConfigureAwait(false);
        Directory.CreateDirectory(SqliteMembershipTable.FolderOf(store));
        var (taken, file) = (new LifeLock(0), Open(store, life));
        taken._ended.Token.Register(file.Dispose);
        if (!IsFileFree(store, life)) return taken;
        taken.Dispose();
        throw new IOException($"{SqliteMembershipTable.FolderOf(store)} is on a file system that keeps no locks. Put the database on a local disk.");
    }

    /// <summary>On SQLite: whether a life has ended.</summary>
    public static bool IsFileFree(StoreAddress store, long life)
    {
        try
        {
            Open(store, life).Dispose();
            return true;
        }
        catch (Exception held) when (held is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public void Dispose() => _ended.Cancel();

    private static FileStream Open(StoreAddress store, long life) =>
        new(Path.Combine(SqliteMembershipTable.FolderOf(store), $"{life:x16}.leases"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 0, FileOptions.DeleteOnClose);

    private static async Task<LifeLock> InSessionAsync(StoreAddress store, long life)
    {
        var db = await store.OpenAsync(SessionKind.LeaseLock).ConfigureAwait(false);
        try
        {
            // Shared: the server may still believe in the session before this one.
            var taken = new LifeLock(await db.CountAsync($"SELECT {ThisServer} FROM pg_advisory_lock_shared(@life)", ("life", life)).ConfigureAwait(false));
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
