using ActorCluster.Persistence;

namespace ActorCluster.Nodes;

/// <summary>Whether a life runs, for somebody who is no node.</summary>
internal static class LifeSigns
{
    public static async Task<bool> HoldsLockAsync(StoreSession db, StoreAddress store, long life)
    {
        if (store.IsPostgres)
        {
            const string Held = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 1 AND (CAST(classid AS bigint) << 32 | CAST(objid AS bigint)) = @life";
            return await db.CountAsync(Held, ("life", life)).ConfigureAwait(false) > 0;
        }
        try
        {
            await File.OpenRead(SqliteMeetingPlace.LockOf(store, life)).DisposeAsync().ConfigureAwait(false);
            return false;
        }
        catch (IOException cause)
        {
            return cause is not (FileNotFoundException or DirectoryNotFoundException);
        }
    }
}
