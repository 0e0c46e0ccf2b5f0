using System.Runtime.InteropServices;

namespace ActorCluster.Common;

/// <summary>
/// The current operating system as a value. Code that depends on the system takes this value as an argument, so that a
/// test can run the branch of any system on any machine.
/// </summary>
internal static class CurrentSystem
{
    public static OSPlatform Platform { get; } =
        OperatingSystem.IsLinux() ? OSPlatform.Linux
        : OperatingSystem.IsMacOS() ? OSPlatform.OSX
        : OperatingSystem.IsWindows() ? OSPlatform.Windows
        : OperatingSystem.IsFreeBSD() ? OSPlatform.FreeBSD
        : OSPlatform.Create("other");
}
