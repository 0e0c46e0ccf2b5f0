using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>Tells a process that is not a node, such as the tool, whether an incarnation is running.</summary>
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

    /// <summary>For SQLite. It works even if the database is damaged or missing.</summary>
    public static bool AnyRunsOnFile(StoreAddress store) => SqliteMembershipTable.FolderOf(store) is var folder
        && Directory.Exists(folder) && Directory.EnumerateFiles(folder, "*.lock").Any(IsHeld);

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
