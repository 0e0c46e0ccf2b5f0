using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>
/// The lease table on SQLite. The holder of leases shows that it is running by locking a file beside the database. A
/// running process cannot lose that lock, so a free lock proves a crash at once.
/// </summary>
internal sealed class SqliteLeaseTable(StoreAddress store) : LeaseTable(store)
{
    protected override string ServerValue => "@server";

    protected override bool HasLateStatements => false;

    private string Folder => SqliteMembershipTable.FolderOf(Store);

    protected override Task<bool> IsProvidedAsync(StoreConnection connection) => Task.FromResult(false);

    protected override Task<LivenessLock> TakeLockAsync(long incarnationId)
    {
        Directory.CreateDirectory(Folder);
        var file = Open(incarnationId);
        var liveness = new LivenessLock(0);
        liveness.Released.Register(file.Dispose);
        // The file is locked at this point, so it appears free only if the file system does not enforce locks.
        if (!IsFree(incarnationId))
            return Task.FromResult(liveness);
        liveness.Dispose();
        throw new IOException(
            $"{Folder} is on a file system that does not support locks. Put the database on a local disk."
        );
    }

    protected override string? CrashCondition(long incarnationId) => IsFree(incarnationId) ? "" : null;

    protected override TimeSpan LockGracePeriod(LeaseSettings lease) => TimeSpan.Zero;

    private bool IsFree(long incarnationId)
    {
        try
        {
            Open(incarnationId).Dispose();
            return true;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private FileStream Open(long incarnationId) =>
        new(
            Path.Combine(Folder, $"{incarnationId:x16}.leases"),
            FileMode.OpenOrCreate,
            FileAccess.ReadWrite,
            FileShare.None,
            0,
            FileOptions.DeleteOnClose
        );
}
