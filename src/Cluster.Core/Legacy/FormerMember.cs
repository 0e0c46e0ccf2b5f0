namespace ActorCluster.Legacy;

/// <summary>A node of the former engine that has not been declared down.</summary>
/// <param name="Inc">The number of its incarnation.</param>
/// <param name="Name">Its name.</param>
/// <param name="Lease">Grows each time it renews its lease.</param>
/// <param name="LeaseAge">Since the last time, by the store's clock.</param>
/// <param name="LockPath">The file that it keeps locked; null where it has none.</param>
/// <param name="LockBoot">On which start of which machine.</param>
/// <param name="LockMark">What it wrote into the file.</param>
internal sealed record FormerMember(
    long Inc,
    string Name,
    long Lease,
    TimeSpan LeaseAge,
    string? LockPath,
    string? LockBoot,
    string? LockMark
)
{
    /// <summary>Whether its process holds the file: true or false where that can be told here, else null.</summary>
    public bool? HoldsLock()
    {
        if (LockPath is null || !OperatingSystem.IsLinux())
            return null;
        try
        {
            if (LockBoot != File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim())
                return null;
            using var file = new StreamReader(new FileStream(LockPath, FileMode.Open, FileAccess.Read, FileShare.Read)); // In shared form: fails where the owner holds it.
            return file.ReadToEnd() == LockMark ? false : null;
        }
        catch (Exception cause)
            when (cause is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return null;
        }
        catch (IOException)
        {
            return true;
        }
    }
}
