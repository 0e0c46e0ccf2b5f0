using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>
/// Prunes the folder of the <see cref="BackupController"/>, and reports the backups that have to be kept beyond the
/// configured number. Not thread-safe.
/// </summary>
internal sealed partial class ScheduledPruning(StoreAddress store, BackupDirectory directory, int keep)
{
    /// <summary>Whether the last pruning had to keep a backup beyond the configured number.</summary>
    private volatile bool _hasSpared;

    /// <summary>The folder of the backup that was the newest at the last pruning.</summary>
    private string? _prunedAfter;

    public string? Warning =>
        _hasSpared
            ? "A backup is kept beyond Cluster:Backup:Keep, because it may have the only copy of a file or an event. "
                + "The log names it. "
                + "If such a file is lost or was given up, run: actorcluster files put-back FOLDER"
            : null;

    public void ClearWarning() => _hasSpared = false;

    /// <summary>
    /// Prunes before a new backup is made. A manual backup, or a restart before the last pruning, can leave more
    /// backups than the configured number, and the disk may then have no room for another. A failure is only logged, so
    /// that it does not stop the new backup.
    /// </summary>
    public async Task MakeRoomAsync(
        Backup newest,
        int existingCount,
        FileContents? files,
        ILogger log,
        CancellationToken stop
    )
    {
        if (newest.Folder == _prunedAfter || existingCount <= keep)
            return;
        try
        {
            await newest.VerifyAsync(stop).ConfigureAwait(false);
            await PruneAsync(newest, files, log).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is BackupException or IOException or UnauthorizedAccessException)
        {
            _prunedAfter = newest.Folder;
            LogNotPruned(log, cause.Message);
        }
    }

    /// <summary>
    /// Prunes the older backups. Nothing is pruned if this database must not change one of its file stores, typically
    /// because a restored copy of the database has taken that store over (see <see cref="StoreAdoption"/>) and may need
    /// these backups. <see cref="FilesFeature"/> warns about that state.
    /// </summary>
    public async Task PruneAsync(Backup newest, FileContents? files, ILogger log)
    {
        if (
            files is not null
            && await new FileInventory(files).RetirementWarningsAsync().ConfigureAwait(false) is not []
        )
            return;
        var spared = await BackupPruning.PruneAsync(directory, keep, newest, store).ConfigureAwait(false);
        spared.RemoveAll(old => old.IsOnlyHeld);
        foreach (var old in spared)
            LogBackupKept(log, old.Folder, old.Reason);
        _hasSpared = spared.Count > 0;
        _prunedAfter = newest.Folder;
    }

    [LoggerMessage(
        1605,
        LogLevel.Warning,
        "Old backups could not be pruned before the next backup: {Reason}",
        EventName = "NotPruned"
    )]
    private static partial void LogNotPruned(ILogger log, string reason);

    [LoggerMessage(1603, LogLevel.Information, "The backup {Folder} is kept, because {Reason}.", EventName = "Spared")]
    private static partial void LogBackupKept(ILogger log, string folder, string reason);
}
