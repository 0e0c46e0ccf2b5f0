using ActorCluster.Common;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>A file that the writers of one database lock before they begin, so that none starves under SQLite's own back-off.</summary>
/// <remarks>
/// Only fairness rests on it, never safety: SQLite's lock still keeps out a writer that goes without it. A process that dies
/// releases it. One thread at a time.
/// </remarks>
internal sealed class WriteTurnstile : IDisposable
{
    private readonly QueuedFileLock? _queued;
    private readonly string _path;
    private FileStream? _held;

    /// <param name="path">Of the file.</param>
    /// <param name="polls">Whether to do without the kernel's queue, as on Windows, which has none.</param>
    /// <exception cref="IOException">The file can neither be made nor opened.</exception>
    public WriteTurnstile(string path, bool polls = false)
    {
        _path = path;
        if (!polls)
            _queued = QueuedFileLock.Open(path);
    }

    /// <summary>That of a store in a file.</summary>
    /// <exception cref="IOException">It can neither be made nor opened.</exception>
    public static WriteTurnstile Of(StoreAddress store) =>
        new(Path.GetFullPath(new SqliteConnectionStringBuilder(store.ConnectionString).DataSource) + ".turnstile");

    /// <summary>Waits for the lock, however long.</summary>
    /// <exception cref="IOException">The file cannot be locked for another reason than that somebody holds it.</exception>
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

    /// <summary>Gives the lock back.</summary>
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
