using System.Runtime.InteropServices;

namespace ActorCluster.Common;

/// <summary>Tells on which file system a path is.</summary>
internal static class Volumes
{
    /// <summary>The longest mount point or drive that contains the path; null for none, as for a network share on Windows.</summary>
    /// <param name="path">A full path without symbolic links.</param>
    /// <param name="mounts">As <see cref="Directory.GetLogicalDrives"/> returns them.</param>
    /// <param name="system">Whose paths these are.</param>
    public static string? Of(string path, IEnumerable<string> mounts, OSPlatform system)
    {
        var separator = system == OSPlatform.Windows ? '\\' : '/';
        var comparison = system == OSPlatform.Linux ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;
        return mounts
            .Where(mount => (path + separator).StartsWith(mount.TrimEnd(separator) + separator, comparison))
            .MaxBy(mount => mount.Length);
    }
}
