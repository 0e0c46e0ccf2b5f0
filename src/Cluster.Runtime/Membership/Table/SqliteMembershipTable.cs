using System.Buffers.Binary;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// The membership table on SQLite. Each incarnation (one run of a node) locks a file beside the database. The kernel
/// releases the lock when the process ends, which lets other nodes detect a crash. The heartbeat is written to a file
/// too, so that it never waits for SQLite's write lock.
/// </summary>
internal sealed class SqliteMembershipTable(StoreAddress store) : MembershipTable(store)
{
    /// <summary>
    /// The share mode of heartbeat files. With a stricter one, a reader would block the writer on Windows.
    /// </summary>
    private const FileShare ShareWithAll = FileShare.ReadWrite | FileShare.Delete;

    private readonly string _folder = FolderOf(store);
    private readonly WriteTurn _writeTurn = new(store);
    private FileStream? _lock;
    private long _heartbeat;

    /// <summary>
    /// Returns the folder of the lock and heartbeat files. A symbolic link to the database is resolved. Otherwise a
    /// node that opens the database through the link would look in another folder, find no locks there, and conclude
    /// that the other nodes have crashed.
    /// </summary>
    public static string FolderOf(StoreAddress store)
    {
        var file = new FileInfo(SqliteEngine.PathOf(store));
        return (file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true)!).FullName + ".lives";
    }

    public static bool IsLocked(StoreAddress store, long incarnationId) => IsLocked(LockOf(store, incarnationId));

    /// <summary>Whether any node is running. It works even if the database is damaged or missing.</summary>
    public static bool IsAnyLocked(StoreAddress store) =>
        FolderOf(store) is var folder
        && Directory.Exists(folder)
        && Directory.EnumerateFiles(folder, "*.lock").Any(IsLocked);

    public static string LockOf(StoreAddress store, long incarnationId) =>
        Path.Combine(FolderOf(store), incarnationId.ToString("x16", CultureInfo.InvariantCulture) + ".lock");

    /// <remarks>Takes the write lock at once, so that no other node decides in the meantime.</remarks>
    protected override async Task<StoreTransaction> BeginAsync(StoreSession db)
    {
        await _writeTurn.EnterAsync().ConfigureAwait(false);
        return await db.BeginAsync().ConfigureAwait(false);
    }

    protected override void EndCall() => _writeTurn.Leave();

    protected override Task TakeLockAsync(StoreSession db)
    {
        if (_lock is not null)
            return Task.CompletedTask;
        Directory.CreateDirectory(_folder);
        _lock = OpenLocked(Self!.Id, FileMode.OpenOrCreate);
        // A second attempt to take the lock must fail. If it succeeds, the file system does not enforce locks.
        try
        {
            OpenLocked(Self.Id, FileMode.Open).Dispose();
        }
        catch (IOException)
        {
            return Task.CompletedTask;
        }
        throw new ClusterStartException(
            $"{_folder} is on a file system that does not support locks, which nodes need to detect crashes. "
                + "Put the file of Cluster:Store:Sqlite on a local disk."
        );
    }

    protected override void ReleaseLock()
    {
        _writeTurn.Dispose();
        if (_lock is null)
            return;
        new LeftoverFiles(this, Self!.Id, _lock).Dispose();
        _lock = null;
    }

    protected override Task WriteHeartbeatAsync(StoreSession db)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, ++_heartbeat);
        using var file = File.OpenHandle(
            HeartbeatFileOf(Self!.Id),
            FileMode.OpenOrCreate,
            FileAccess.Write,
            ShareWithAll
        );
        RandomAccess.Write(file, bytes, 0);
        return Task.CompletedTask;
    }

    protected override long HeartbeatOf(long incarnationId, long stored)
    {
        try
        {
            using var file = File.OpenHandle(HeartbeatFileOf(incarnationId), share: ShareWithAll);
            Span<byte> bytes = stackalloc byte[sizeof(long)];
            // A short read means that the file is being written, so its owner is running. The value -1 differs from
            // every real heartbeat, and so counts as a change.
            return RandomAccess.Read(file, bytes, 0) == sizeof(long)
                ? BinaryPrimitives.ReadInt64LittleEndian(bytes)
                : -1;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return stored;
        }
    }

    protected override bool MayProveCrashes(StoreSession db) => true;

    protected override Task<IDisposable?> ProveCrashAsync(StoreSession db, Incarnation incarnation)
    {
        FileStream? taken = null;
        try
        {
            taken = OpenLocked(incarnation.Id, FileMode.Open);
        }
        catch (FileNotFoundException) { } // The node has left gracefully, and deleted its lock file.
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return Task.FromResult<IDisposable?>(null);
        }
        return Task.FromResult<IDisposable?>(new LeftoverFiles(this, incarnation.Id, taken));
    }

    private static bool IsLocked(string file)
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

    private string LockOf(long incarnationId) => LockOf(Store, incarnationId);

    private string HeartbeatFileOf(long incarnationId) =>
        Path.Combine(_folder, incarnationId.ToString("x16", CultureInfo.InvariantCulture) + ".pulse");

    /// <exception cref="IOException">Another process holds the lock.</exception>
    private FileStream OpenLocked(long incarnationId, FileMode mode) =>
        new(LockOf(incarnationId), mode, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);

    /// <summary>Deletes the files of an incarnation that has ended. Its lock is never taken again.</summary>
    private sealed class LeftoverFiles(SqliteMembershipTable table, long incarnationId, FileStream? held) : IDisposable
    {
        public void Dispose()
        {
            held?.Dispose(); // Windows cannot delete an open file.
            try
            {
                File.Delete(table.HeartbeatFileOf(incarnationId));
                File.Delete(table.LockOf(incarnationId));
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
            {
                // Another node has the file open. A leftover file locks nothing.
            }
        }
    }
}
