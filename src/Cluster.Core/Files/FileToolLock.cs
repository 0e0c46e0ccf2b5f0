using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>Lets one process at a time give files new objects. It is released when the process ends in any way.</summary>
internal static class FileToolLock
{
    /// <exception cref="HostException">Another process has it.</exception>
    public static async Task<IAsyncDisposable> TakeAsync(StoreAddress store)
    {
        var taken = new HostException(
            HostFailure.Busy,
            "Another move or restore of files is running. Wait for it, or stop it."
        );
        if (store.File is { } path)
        {
            var file = StoreLocation.RealPathOf(path);
            try
            {
                return new FileStream($"{file}.move", FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
            }
            catch (IOException) when (File.Exists($"{file}.move"))
            {
                throw taken;
            }
        }

        var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
        try
        {
            var isOurs = await db.AskAsync(
                    "SELECT pg_try_advisory_lock(hashtext(@name))",
                    ("name", $"{store.Schema} files")
                )
                .ConfigureAwait(false);
            return isOurs is true ? db : throw taken;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}
