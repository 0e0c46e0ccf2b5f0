namespace ActorCluster.Upgrades;

/// <summary>A node of the classic engine that has not been downed.</summary>
/// <param name="IncarnationId">The number of the node's incarnation.</param>
/// <param name="Name">The node's name.</param>
/// <param name="Lease">A counter that increases each time the node renews its lease.</param>
/// <param name="LeaseAge">The time since the last renewal, by the database's clock.</param>
/// <param name="LockPath">The file that the node keeps locked, or null if it has none.</param>
/// <param name="LockBootId">The Linux boot id of the machine on which the node locked the file.</param>
/// <param name="LockNonce">
/// The random text that the node wrote into the file. It shows that the file at that path is still this node's.
/// </param>
internal sealed record ClassicMember(
    long IncarnationId,
    string Name,
    long Lease,
    TimeSpan LeaseAge,
    string? LockPath,
    string? LockBootId,
    string? LockNonce
)
{
    /// <summary>
    /// Returns whether the node's process still locks its file, or null if this machine cannot determine that.
    /// </summary>
    public bool? HoldsLock()
    {
        if (LockPath is null || !OperatingSystem.IsLinux())
            return null;
        try
        {
            if (LockBootId != File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim())
                return null;

            // Opening the file with a shared lock fails while the node holds its lock.
            using var file = new StreamReader(new FileStream(LockPath, FileMode.Open, FileAccess.Read, FileShare.Read));
            return file.ReadToEnd() == LockNonce ? false : null;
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
