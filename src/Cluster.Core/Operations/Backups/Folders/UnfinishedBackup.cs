using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// The folder of a backup that is being made. A locked file in it shows that its process is still running.
/// </summary>
internal sealed class UnfinishedBackup : IDisposable
{
    public const string Suffix = ".unfinished";

    private const string LockName = "lock";

    private readonly FileStream _lock;

    /// <summary>Creates a folder that only its owner can read, because it will hold all messages.</summary>
    /// <param name="path">The folder's path without <see cref="Suffix"/>.</param>
    public UnfinishedBackup(string path)
    {
        FaultPoints.Pass("create", path + Suffix);
        Folder = PrivateFolder.Create(path + Suffix);
        _lock = Lock(Folder, FileMode.OpenOrCreate);
    }

    public string Folder { get; }

    /// <summary>
    /// Returns whether the folder's process has ended, or null if the lock file is missing or inaccessible.
    /// </summary>
    public static bool? IsAbandoned(string folder)
    {
        try
        {
            Lock(folder, FileMode.Open).Dispose();
            return true;
        }
        catch (Exception cause)
            when (cause is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return null;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Flushes the backup to disk, renames it to its final path, and returns that path.</summary>
    public string Finish(string path)
    {
        foreach (var file in Directory.GetFiles(Folder).Where(file => Path.GetFileName(file) != LockName))
            Disk.FlushFile(file);
        foreach (var subfolder in Directory.GetDirectories(Folder))
            Disk.FlushFolder(subfolder);

        // Windows cannot rename a folder that contains an open file. Unix can unlink the lock file before releasing it,
        // so that no other process takes the backup for abandoned.
        if (OperatingSystem.IsWindows())
            _lock.Dispose();
        Disk.DeleteFile(_lock.Name);
        _lock.Dispose();
        Disk.Rename(Folder, path);
        return path;
    }

    public void Dispose() => _lock.Dispose();

    private static FileStream Lock(string folder, FileMode mode) =>
        new(Path.Combine(folder, LockName), mode, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);
}
