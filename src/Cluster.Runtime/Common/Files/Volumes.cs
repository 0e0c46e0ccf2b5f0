using System.Runtime.InteropServices;

namespace ActorCluster.Common;

/// <summary>Finds the file system that contains a path.</summary>
internal static class Volumes
{
    /// <summary>
    /// Returns the longest mount point or drive that contains the path; null if there is none, as for a network share
    /// on Windows.
    /// </summary>
    /// <param name="path">A full path without symbolic links.</param>
    /// <param name="mounts">The mount points, as <see cref="Directory.GetLogicalDrives"/> returns them.</param>
    /// <param name="system">The operating system whose path rules apply.</param>
    public static string? FindMountPoint(string path, IEnumerable<string> mounts, OSPlatform system)
    {
        var separator = system == OSPlatform.Windows ? '\\' : '/';
        var comparison = system == OSPlatform.Linux ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;
        return mounts
            .Where(mount => (path + separator).StartsWith(mount.TrimEnd(separator) + separator, comparison))
            .MaxBy(mount => mount.Length);
    }
}
