using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Notices that backups have stopped, or never begun. It needs no backup folder. Not thread-safe.</summary>
/// <param name="store">The database.</param>
/// <param name="options">The settings for backups.</param>
internal sealed class BackupWatch(StoreAddress store, BackupOptions options)
{
    /// <summary>How long a new database may go without a backup.</summary>
    private const long FirstWithinMs = 3_600_000;

    private long? _stoppedAt;

    /// <summary>Whether a cluster that has never had a backup or a schedule is warned of.</summary>
    public bool ExpectsFirst { get; set; }

    /// <summary>Returns a warning once it has held for <paramref name="grace"/>, which a restart may take.</summary>
    public async Task<Finding[]> CheckAsync(StoreSession db, TimeSpan grace)
    {
        var warning = options.MaxAge is { } maxAge
            ? await CheckAgeAsync(db, maxAge).ConfigureAwait(false)
            : await CheckHostAsync(db).ConfigureAwait(false) ?? await CheckFirstAsync(db).ConfigureAwait(false);
        _stoppedAt = warning is null ? null : _stoppedAt ?? Stopwatch.GetTimestamp();
        if (_stoppedAt is not { } since)
            return [];
        return Stopwatch.GetElapsedTime(since) >= grace ? [warning!] : [];
    }

    private async Task<Finding?> CheckHostAsync(StoreSession db) =>
        await db.CountAsync($"SELECT count(*) WHERE {ControllerStore.IsUnhosted(store, BackupController.Name)}")
            .ConfigureAwait(false) == 0
            ? null
            : Finding.Warning(
                Codes.BackupUnhosted,
                "Scheduled backups have stopped, because no running node has Cluster:Backup:Folder. Start one that has. "
                    + "If you make backups in another way, set Cluster:Backup:MaxAge."
            );

    private async Task<Finding?> CheckFirstAsync(StoreSession db)
    {
        var isOverdue = $"""
            SELECT count(*)
            WHERE (SELECT min(applied_at) FROM {store.Table(Migrations.Table)}) < {store.Sql.NowMs} - {FirstWithinMs}
                AND NOT EXISTS (SELECT 1 FROM {store.Table("ac_controller")} WHERE name = '{BackupController.Name}')
            """;
        if (
            !ExpectsFirst
            || await db.CountAsync(isOverdue).ConfigureAwait(false) == 0
            || await BackupFolder.LastAsync(store, db).ConfigureAwait(false) is not null
        )
            return null;
        return Finding.Warning(
            Codes.BackupOld,
            "No backup has been made. Set Cluster:Backup:Folder, or run: actorcluster backup FOLDER. "
                + "If you back up the database in another way, set Cluster:Backup:MaxAge to 0."
        );
    }

    private async Task<Finding?> CheckAgeAsync(StoreSession db, TimeSpan maxAge)
    {
        var last = await BackupFolder.LastAsync(store, db).ConfigureAwait(false);
        if (maxAge == TimeSpan.Zero || TimeProvider.System.GetUtcNow() - last?.At <= maxAge)
            return null;
        var problem = last is null
            ? "No backup has been made"
            : $"The last backup was made at {last.At:u}, longer ago than Cluster:Backup:MaxAge";
        return Finding.Warning(
            Codes.BackupOld,
            $"{problem}. Check what should make it, or run: actorcluster backup FOLDER"
        );
    }
}
