using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using Microsoft.Win32.SafeHandles;

namespace ActorCluster.Storage;

/// <summary>A file that writers of one database lock before they begin: the kernel queues them, so that none starves as it would under SQLite's own back-off.</summary>
/// <remarks>Only evenness rests on it, never safety: whoever writes without it is still kept apart by SQLite's lock. A process that dies gives it back.
/// One thread at a time.</remarks>
internal sealed class WriteTurnstile : IDisposable
{
    private const int Exclusive = 2;
    private const int Unlock = 8;
    private const int Interrupted = 4;

    private readonly SafeFileHandle? _file;
    private readonly string _path;
    private FileStream? _held;

    /// <exception cref="IOException">The file can neither be made nor opened.</exception>
    public WriteTurnstile(string path)
    {
        _path = path;
        if (!OperatingSystem.IsWindows()) _file = Open(path);
    }

    /// <summary>That of a store in a file.</summary>
    /// <exception cref="IOException">It can neither be made nor opened.</exception>
    public static WriteTurnstile Of(StoreAddress store) => new(Path.GetFullPath(new SqliteConnectionStringBuilder(store.ConnectionString).DataSource) + ".turnstile");

    /// <summary>Waits for the lock, however long.</summary>
    public void Enter()
    {
        if (_file is not null)
        {
            Lock(Exclusive);
            return;
        }
        while (_held is null)
        {
            try { _held = new FileStream(_path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None); }
            catch (IOException) { Thread.Sleep(1); }
        }
    }

    /// <summary>Gives the lock back.</summary>
    public void Leave()
    {
        if (_file is not null) Lock(Unlock);
        _held?.Dispose();
        _held = null;
    }

    public void Dispose()
    {
        _file?.Dispose();
        _held?.Dispose();
    }

    private void Lock(int operation)
    {
        while (flock(_file!, operation) != 0)
        {
            if (Marshal.GetLastPInvokeError() is var error && error != Interrupted)
                throw new IOException($"{_path} cannot be locked ({Marshal.GetPInvokeErrorMessage(error)}); put the database on a local file system.");
        }
    }

    /// <summary>Without the lock that .NET takes on each file that it opens, and that would disturb ours.</summary>
    private static SafeFileHandle Open(string path)
    {
        const int readWrite = 2;
        var (closeOnExec, ifMissing) = OperatingSystem.IsLinux() ? (0x80000, 0x40) : (0x1000000, 0x200);
        var descriptor = open(path, readWrite | closeOnExec | ifMissing, 0x1A4 /* rw-r--r-- */);
        return descriptor >= 0 ? new SafeFileHandle(descriptor, ownsHandle: true) : throw new IOException($"{path} cannot be opened: {Marshal.GetPInvokeErrorMessage(Marshal.GetLastPInvokeError())}.");
    }

    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags, int mode);

    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int flock(SafeFileHandle file, int operation);
}
