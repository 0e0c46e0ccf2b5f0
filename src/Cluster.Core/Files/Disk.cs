using System.Buffers;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using Microsoft.Win32.SafeHandles;

namespace ActorCluster.Files;

/// <summary>Changes to files and folders that survive a power failure once the call has returned, or else throw.</summary>
/// <remarks>
/// On Unix, <see cref="RandomAccess.FlushToDisk"/> of .NET 10 ignores a failed <c>fsync</c>. That is where NFS reports a full share,
/// a quota and a timeout.
/// </remarks>
internal static class Disk
{
    private const int BufferBytes = 4 * ForwardStream.PieceBytes;
    private const int Interrupted = 4,
        InputOutputError = 5,
        BadDescriptor = 9,
        AccessDenied = 13,
        Invalid = 22;

    private static readonly int s_notSupported = OperatingSystem.IsLinux() ? 95 : 45;
    private static readonly TimeSpan s_writesWithin = TimeSpan.FromMinutes(1);

    /// <summary>Looked up in the whole process, not in libc, so that a preloaded library sees it as it sees the runtime's calls.</summary>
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
                    .WaitAsync(s_writesWithin, cancel)
                    .ConfigureAwait(false);
            }
            catch (ArgumentOutOfRangeException) // The runtime's form of EFBIG.
            {
                throw new IOException($"{path} is too large for its file system, or for this process's limit.");
            }

            written += piece.Length;
        }

        ArrayPool<byte>.Shared.Return(buffer); // Not after a failure, since a write may still read it.
        Flush(file, path, isFolder: false);
    }

    /// <summary>For a file that another program or library has written.</summary>
    public static void FlushFile(string path)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        Flush(file, path, isFolder: false);
    }

    /// <summary>Makes the names in a folder durable. Windows has no such call, and needs none.</summary>
    public static void FlushFolder(string path)
    {
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = open(path, 0);
        var error = Marshal.GetLastPInvokeError();
        if (descriptor < 0 && error == AccessDenied)
            return; // A folder may take files from a user who cannot list it.
        if (descriptor < 0)
            throw NotFlushed(path, error);
        using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        Flush(folder, path, isFolder: true);
    }

    /// <summary>Renames a file or a folder within its folder. It never replaces one.</summary>
    public static void Rename(string path, string newPath)
    {
        FaultPoints.Pass("rename", path);
        if (Directory.Exists(path))
            Directory.Move(path, newPath);
        else
            File.Move(path, newPath);
        FlushFolder(Path.GetDirectoryName(Path.GetFullPath(newPath))!);
    }

    /// <summary>A file that is not there is no error.</summary>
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

    /// <summary>With all that is in it. After a power failure, a part of it may be back.</summary>
    public static void DeleteFolder(string path)
    {
        FaultPoints.Pass("delete", path);
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
    }

    private static void Flush(SafeFileHandle handle, string path, bool isFolder)
    {
        var error = FaultPoints.FailureOf("fsync", path) is null ? Sync(handle) : InputOutputError;

        // Some file systems cannot flush at all, or no folders.
        if (error is 0 or Invalid || error == s_notSupported || (isFolder && error == BadDescriptor))
            return;
        throw NotFlushed(path, error);
    }

    /// <summary>Returns the number of the error, or 0.</summary>
    private static int Sync(SafeFileHandle handle)
    {
        while (!OperatingSystem.IsWindows() && s_fsync.Value(handle) != 0)
        {
            if (Marshal.GetLastPInvokeError() is var error && error != Interrupted)
                return error;
        }

        if (!OperatingSystem.IsLinux())
            RandomAccess.FlushToDisk(handle); // On macOS, only this empties the drive's cache.
        return 0;
    }

    private static IOException NotFlushed(string path, int error) =>
        new($"{path} could not be written to its disk: {Marshal.GetPInvokeErrorMessage(error)}.");

    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl, SetLastError = true)]
    private delegate int FileCall(SafeFileHandle file);
}
