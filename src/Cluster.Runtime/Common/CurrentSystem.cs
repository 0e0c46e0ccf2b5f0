using System.Runtime.InteropServices;

namespace ActorCluster.Common;

/// <summary>
/// The operating system as a value. Rules take it as an argument, so that each branch can be tested anywhere.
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
