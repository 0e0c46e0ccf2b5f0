using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>Prunes the folder of the <see cref="BackupController"/>, and reports what stays. One caller at a time.</summary>
internal sealed partial class ScheduledPruning(StoreAddress store, BackupShelf shelf, int keep)
{
    private volatile bool _hasSpared;

    /// <summary>The folder of the backup that was the newest at the last pruning.</summary>
    private string? _prunedAfter;

    public string? Warning =>
        _hasSpared
            ? "A backup is kept beyond Cluster:Backup:Keep, because it may have the only copy of a file or an event. The log names it. "
                + "If such a file is lost or was given up, run: actorcluster files put-back FOLDER"
            : null;

    public void EndWarning() => _hasSpared = false;

    /// <summary>After a manual backup or a restart, the disk may have no room for one more. A failure must not stop that one.</summary>
    public async Task MakeRoomAsync(
        Backup newest,
        int present,
        FileContents? files,
        ILogger log,
        CancellationToken stop
    )
    {
        if (newest.Folder == _prunedAfter || present <= keep)
            return;
        try
        {
            await newest.VerifyAsync(stop).ConfigureAwait(false);
            await PruneAsync(newest, files, log).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is BackupException or IOException or UnauthorizedAccessException)
        {
            _prunedAfter = newest.Folder;
            NotPruned(log, cause.Message);
        }
    }

    /// <summary>A retired database prunes nothing: its heir may need those backups. The node warns of that by itself.</summary>
    public async Task PruneAsync(Backup newest, FileContents? files, ILogger log)
    {
        if (files is not null && await new FileInventory(files).RetirementsAsync().ConfigureAwait(false) is not [])
            return;
        var spared = await BackupPruning.KeepAsync(shelf, keep, newest, store).ConfigureAwait(false);
        spared.RemoveAll(old => old.IsOnlyHeld);
        foreach (var old in spared)
            Spared(log, old.Folder, old.Why);
        _hasSpared = spared.Count > 0;
        _prunedAfter = newest.Folder;
    }

    [LoggerMessage(1605, LogLevel.Warning, "No backup was pruned before the next one: {Reason}")]
    private static partial void NotPruned(ILogger log, string reason);

    [LoggerMessage(1603, LogLevel.Information, "The backup {Folder} is kept, because {Reason}.")]
    private static partial void Spared(ILogger log, string folder, string reason);
}
