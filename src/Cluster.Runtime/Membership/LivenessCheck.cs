using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>Whether a life runs, for somebody who is no node.</summary>
internal static class LivenessCheck
{
    public static async Task<bool> HoldsLockAsync(StoreSession db, StoreAddress store, long incarnationId)
    {
        if (store.IsPostgres)
        {
            const string Held = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 1 AND (CAST(classid AS bigint) << 32 | CAST(objid AS bigint)) = @life";
            return await db.CountAsync(Held, ("life", incarnationId)).ConfigureAwait(false) > 0;
        }
        return IsHeld(SqliteMembershipTable.LockOf(store, incarnationId));
    }

    /// <summary>On SQLite; the database itself may be damaged or gone.</summary>
    public static bool AnyRunsOnFile(StoreAddress store) => SqliteMembershipTable.FolderOf(store) is var folder && Directory.Exists(folder) && Directory.EnumerateFiles(folder, "*.lock").Any(IsHeld);

    private static bool IsHeld(string file)
    {
        try
        {
            File.OpenRead(file).Dispose();
            return false;
        }
        catch (IOException cause)
        {
            return cause is not (FileNotFoundException or DirectoryNotFoundException);
        }
    }
}
