using System.Buffers;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using Microsoft.Win32.SafeHandles;

namespace ActorCluster.Files;

/// <summary>
/// Changes files and folders durably: a call either throws, or its change survives a power failure. Exceptions to that
/// rule are noted on the methods.
/// </summary>
/// <remarks>
/// This class calls <c>fsync</c> itself, because on Unix <see cref="RandomAccess.FlushToDisk"/> can ignore a
/// failed <c>fsync</c>. NFS reports a full share, an exceeded quota and a timeout through exactly that call.
/// </remarks>
internal static class Disk
{
    private const int BufferBytes = 4 * ForwardStream.PieceBytes;

    // The errno values EINTR, EIO, EBADF, EACCES and EINVAL.
    private const int Interrupted = 4;
    private const int InputOutputError = 5;
    private const int BadDescriptor = 9;
    private const int AccessDenied = 13;
    private const int InvalidArgument = 22;

    /// <summary>The errno value ENOTSUP, which differs between Linux and macOS.</summary>
    private static readonly int s_notSupported = OperatingSystem.IsLinux() ? 95 : 45;
    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The C function <c>fsync</c>. It is looked up in the whole process instead of in libc, so that a library loaded
    /// with <c>LD_PRELOAD</c> intercepts these calls just as it intercepts those of the .NET runtime.
    /// </summary>
    private static readonly Lazy<FileCall> s_fsync = new(() =>
        Marshal.GetDelegateForFunctionPointer<FileCall>(
            NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "fsync")
        )
    );

    /// <summary>Creates or replaces a file. Its name is durable only after <see cref="FlushFolder"/>.</summary>
    public static async Task WriteAsync(string path, Stream content, long length, CancellationToken cancel)
    {
        FaultPoints.Pass("create", path);
        using var file = File.OpenHandle(path, FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
        var buffer = ArrayPool<byte>.Shared.Rent((int)Math.Min(length, BufferBytes));
        for (var written = 0L; written < length; )
        {
            var piece = buffer.AsMemory(0, (int)Math.Min(buffer.Length, length - written));
            await content.ReadExactlyAsync(piece, cancel).ConfigureAwait(false);
            try
            {
                FaultPoints.Pass("write", path);
                await RandomAccess
                    .WriteAsync(file, piece, written, cancel)
                    .AsTask()
                    .WaitAsync(s_writeTimeout, cancel)
                    .ConfigureAwait(false);
            }
            catch (ArgumentOutOfRangeException) // The runtime reports EFBIG as this exception.
            {
                throw new IOException($"{path} is too large for its file system, or for this process's limit.");
            }

            written += piece.Length;
        }

        // The buffer is not returned after a failure, because an abandoned write may still be reading it.
        ArrayPool<byte>.Shared.Return(buffer);
        Flush(file, path, isFolder: false);
    }

    /// <summary>Flushes to disk a file that another program or library has written.</summary>
    public static void FlushFile(string path)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        Flush(file, path, isFolder: false);
    }

    /// <summary>Makes a folder's directory entries durable. Windows has no such call and does not need one.</summary>
    public static void FlushFolder(string path)
    {
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = open(path, 0);
        var error = Marshal.GetLastPInvokeError();
        if (descriptor < 0 && error == AccessDenied)
            return; // A user may be allowed to create files in a folder without being allowed to read it.
        if (descriptor < 0)
            throw FlushError(path, error);
        using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        Flush(folder, path, isFolder: true);
    }

    /// <summary>Renames a file or a folder within its parent folder. It never replaces an existing one.</summary>
    public static void Rename(string path, string newPath)
    {
        FaultPoints.Pass("rename", path);
        if (Directory.Exists(path))
            Directory.Move(path, newPath);
        else
            File.Move(path, newPath);
        FlushFolder(Path.GetDirectoryName(Path.GetFullPath(newPath))!);
    }

    /// <summary>Deletes a file. A missing file is not an error.</summary>
    public static void DeleteFile(string path)
    {
        FaultPoints.Pass("delete", path);
        try
        {
            File.Delete(path);
        }
        catch (DirectoryNotFoundException)
        {
            return;
        }

        FlushFolder(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>
    /// Deletes a folder recursively. This is not durable: some contents may reappear after a power failure.
    /// </summary>
    public static void DeleteFolder(string path)
    {
        FaultPoints.Pass("delete", path);
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
    }

    private static void Flush(SafeFileHandle handle, string path, bool isFolder)
    {
        var error = FaultPoints.FailureOf("fsync", path) is null ? Sync(handle) : InputOutputError;

        // Some file systems do not support fsync at all, and some do not support it for folders.
        if (error is 0 or InvalidArgument || error == s_notSupported || (isFolder && error == BadDescriptor))
            return;
        throw FlushError(path, error);
    }

    /// <summary>Calls <c>fsync</c> until it is not interrupted. Returns the errno value, or 0 on success.</summary>
    private static int Sync(SafeFileHandle handle)
    {
        while (!OperatingSystem.IsWindows() && s_fsync.Value(handle) != 0)
        {
            if (Marshal.GetLastPInvokeError() is var error && error != Interrupted)
                return error;
        }

        if (!OperatingSystem.IsLinux())
            RandomAccess.FlushToDisk(handle); // On macOS, fsync alone does not flush the drive's cache.
        return 0;
    }

    private static IOException FlushError(string path, int error) =>
        new($"{path} could not be written to its disk: {Marshal.GetPInvokeErrorMessage(error)}.");

    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl, SetLastError = true)]
    private delegate int FileCall(SafeFileHandle file);
}
