using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using ActorCluster.Common;
using Microsoft.Win32.SafeHandles;

namespace ActorCluster.Storage;

/// <summary>
/// An exclusive <c>flock</c>, for which the kernel queues the waiters. .NET itself can only try to take that lock, not
/// wait for it.
/// </summary>
/// <remarks>
/// Nodes of all releases lock the same file in this way, so they queue together during a rolling update.
/// </remarks>
internal sealed class QueuedFileLock : IDisposable
{
    // LOCK_EX, LOCK_UN and EINTR, which have the same values on Linux and macOS.
    private const int Exclusive = 2;
    private const int Unlock = 8;
    private const int Interrupted = 4;

    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode DefaultMode = OwnerReadWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private readonly string _path;
    private readonly SafeFileHandle _file;

    private QueuedFileLock(string path, SafeFileHandle file)
    {
        _path = path;
        _file = file;
    }

    /// <summary>Opens the file, and creates it if necessary. Returns null on a system without such locks.</summary>
    /// <exception cref="IOException">The file can be neither created nor opened.</exception>
    public static QueuedFileLock? Open(string path)
    {
        if (OperatingSystem.IsWindows() || FileLockCodes.OpenFlags(CurrentSystem.Platform) is not { } flags)
            return null;
        EnsureFileUsable(path);
        // libc opens the file, because .NET would take a shared lock on it, and so fail while a writer holds the lock.
        var descriptor = open(path, flags);
        return descriptor >= 0
            ? new QueuedFileLock(path, new SafeFileHandle(descriptor, ownsHandle: true))
            : throw new IOException(
                $"{path} cannot be opened: {Marshal.GetPInvokeErrorMessage(Marshal.GetLastPInvokeError())}."
            );
    }

    public void Enter() => Lock(Exclusive);

    public void Leave() => Lock(Unlock);

    public void Dispose() => _file.Dispose();

    [UnsupportedOSPlatform("windows")]
    private static void EnsureFileUsable(string path)
    {
        try
        {
            var create = new FileStreamOptions
            {
                Mode = FileMode.OpenOrCreate,
                Access = FileAccess.Write,
                UnixCreateMode = DefaultMode,
            };
            if (!File.Exists(path))
                File.Open(path, create).Dispose();
            // A file that its owner cannot open would keep every node from writing.
            else if (!File.GetUnixFileMode(path).HasFlag(OwnerReadWrite))
                File.SetUnixFileMode(path, DefaultMode);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // If the file exists, either another node created it first and holds it, or opening it will report the
            // cause.
            if (!File.Exists(path))
                throw new IOException($"{path} cannot be opened: {cause.Message}", cause);
        }
    }

    private void Lock(int operation)
    {
        while (flock(_file, operation) != 0)
        {
            if (Marshal.GetLastPInvokeError() is var error && error != Interrupted)
                throw new IOException(
                    $"{_path} cannot be locked ({Marshal.GetPInvokeErrorMessage(error)}); "
                        + "put the database on a local file system."
                );
        }
    }

    /// <summary>
    /// Never pass <c>O_CREAT</c>: it needs the mode as a variadic argument, which P/Invoke cannot pass on Apple
    /// Silicon.
    /// </summary>
    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int flock(SafeFileHandle file, int operation);
}
