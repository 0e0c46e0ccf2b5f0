using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Files;

/// <summary>
/// A lock that lets only one process at a time write new copies of existing files. It is a file lock for SQLite and an
/// advisory lock for PostgreSQL, so it is released however the process ends.
/// </summary>
internal static class FileToolLock
{
    /// <summary>Takes the lock. Dispose the result to release it.</summary>
    /// <exception cref="CallFailedException">Another process holds the lock.</exception>
    public static async Task<IAsyncDisposable> TakeAsync(StoreAddress store)
    {
        var busyError = new CallFailedException(
            CallFailure.Busy,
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
                throw busyError;
            }
        }

        var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
        try
        {
            var isAcquired = await db.ScalarAsync(
                    "SELECT pg_try_advisory_lock(hashtext(@name))",
                    ("name", $"{store.Schema} files")
                )
                .ConfigureAwait(false);
            return isAcquired is true ? db : throw busyError;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}
