using System.Runtime.InteropServices;

namespace ActorCluster.Storage;

/// <summary>The flags and error codes of file locking that differ between operating systems.</summary>
internal static class FileLockCodes
{
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int LockViolation = unchecked((int)0x80070021);
    private const int WouldBlockOnLinux = 11;
    private const int WouldBlockOnBsd = 35;
    private const int ReadWrite = 0x2;
    private const int CloseOnExecOnLinux = 0x80000;
    private const int CloseOnExecOnMacOs = 0x1000000;

    /// <summary>
    /// <c>O_RDWR | O_CLOEXEC</c>, so that no child process inherits a lock; null on a system whose values are not known
    /// here.
    /// </summary>
    public static int? OpenFlags(OSPlatform system) =>
        system == OSPlatform.Linux ? ReadWrite | CloseOnExecOnLinux
        : system == OSPlatform.OSX ? ReadWrite | CloseOnExecOnMacOs
        : null;

    /// <summary>
    /// Whether the <c>HResult</c> of an <see cref="IOException"/> from opening a file means that it is locked.
    /// </summary>
    public static bool IsHeldByAnother(int code, OSPlatform system) =>
        system == OSPlatform.Windows
            ? code is SharingViolation or LockViolation
            : code == (system == OSPlatform.Linux ? WouldBlockOnLinux : WouldBlockOnBsd);
}
