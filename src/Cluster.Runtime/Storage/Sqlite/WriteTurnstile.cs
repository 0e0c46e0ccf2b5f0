using ActorCluster.Common;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>
/// A file that the writers of a SQLite database lock before they begin. A writer that waits for the lock of SQLite
/// itself sleeps and retries, so without this file it could starve.
/// </summary>
/// <remarks>
/// Only fairness depends on it, never safety: SQLite's own lock still excludes a writer that skips it. The lock is
/// released if its process dies. Not thread-safe.
/// </remarks>
internal sealed class WriteTurnstile : IDisposable
{
    private readonly QueuedFileLock? _queued;
    private readonly string _path;
    private FileStream? _held;

    /// <param name="path">The path of the lock file.</param>
    /// <param name="polls">
    /// Whether to poll for the lock instead of using the kernel's queue. Windows has no such queue, and always polls.
    /// </param>
    /// <exception cref="IOException">The file can be neither created nor opened.</exception>
    public WriteTurnstile(string path, bool polls = false)
    {
        _path = path;
        if (!polls)
            _queued = QueuedFileLock.Open(path);
    }

    /// <summary>Opens the turnstile of a SQLite database.</summary>
    /// <exception cref="IOException">The file can be neither created nor opened.</exception>
    public static WriteTurnstile Open(StoreAddress store) =>
        new(Path.GetFullPath(new SqliteConnectionStringBuilder(store.ConnectionString).DataSource) + ".turnstile");

    /// <summary>Blocks until the lock is taken, without a timeout.</summary>
    /// <exception cref="IOException">
    /// Locking failed, for a reason other than that another writer holds the lock.
    /// </exception>
    public void Enter()
    {
        if (_queued is not null)
        {
            _queued.Enter();
            return;
        }
        while (_held is null)
        {
            try
            {
                _held = new FileStream(
                    _path,
                    FileMode.OpenOrCreate,
                    FileAccess.ReadWrite,
                    FileShare.None,
                    bufferSize: 0
                );
            }
            catch (IOException cause) when (FileLockCodes.IsHeldByAnother(cause.HResult, CurrentSystem.Platform))
            {
                Thread.Sleep(1);
            }
        }
    }

    /// <summary>Releases the lock.</summary>
    public void Leave()
    {
        _queued?.Leave();
        _held?.Dispose();
        _held = null;
    }

    public void Dispose()
    {
        _queued?.Dispose();
        _held?.Dispose();
    }
}
