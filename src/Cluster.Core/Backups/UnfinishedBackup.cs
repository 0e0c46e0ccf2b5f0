using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>The folder of a backup that is being made. A locked file in it shows that its process still runs.</summary>
internal sealed class UnfinishedBackup : IDisposable
{
    public const string Ending = ".unfinished";

    private const string LockName = "lock";

    private readonly FileStream _lock;

    /// <summary>Makes a folder that only its owner reads: it will hold all messages.</summary>
    /// <param name="path">Without its ending.</param>
    public UnfinishedBackup(string path)
    {
        FaultPoints.Pass("create", path + Ending);
        Folder = PrivateFolder.Create(path + Ending);
        _lock = Lock(Folder, FileMode.OpenOrCreate);
    }

    public string Folder { get; }

    /// <summary>Null if its lock does not tell, as for a folder of 0.3.0.</summary>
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

    /// <summary>Puts it on the disk under its lasting path, which it returns.</summary>
    public string Finish(string path)
    {
        foreach (var file in Directory.GetFiles(Folder).Where(file => Path.GetFileName(file) != LockName))
            Disk.FlushFile(file);
        foreach (var below in Directory.GetDirectories(Folder))
            Disk.FlushFolder(below);

        // Windows renames no folder with an open file. Unix can remove the name first, so that nobody takes it for abandoned.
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
