using System.Diagnostics;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Notices that backups have stopped. It needs no backup folder. Not thread-safe.</summary>
/// <param name="store">The database.</param>
/// <param name="options">The settings for backups.</param>
internal sealed class BackupWatch(StoreAddress store, BackupOptions options)
{
    private long? _stoppedAt;

    /// <summary>Returns the SQL condition that backups were scheduled once, but no member can make them.</summary>
    public static string IsUnhosted(StoreAddress store) =>
        $"""
            EXISTS (SELECT 1 FROM {store.Table("ac_controller")} WHERE name = '{BackupController.Name}')
            AND NOT EXISTS (
                SELECT 1 FROM {store.Table("ac_controller_host")} h JOIN {store.Table("ac_life")} l ON l.id = h.life
                WHERE h.name = '{BackupController.Name}' AND l.state = 'In')
            """;

    /// <summary>Returns a warning once it has held for <paramref name="grace"/>, which a restart may take.</summary>
    public async Task<Finding[]> CheckAsync(StoreSession db, TimeSpan grace)
    {
        var warning = await (
            options.MaxAge is { } maxAge ? CheckAgeAsync(db, maxAge) : CheckHostAsync(db)
        ).ConfigureAwait(false);
        _stoppedAt = warning is null ? null : _stoppedAt ?? Stopwatch.GetTimestamp();
        if (_stoppedAt is not { } since)
            return [];
        return Stopwatch.GetElapsedTime(since) >= grace ? [warning!] : [];
    }

    private async Task<Finding?> CheckHostAsync(StoreSession db) =>
        await db.CountAsync($"SELECT count(*) WHERE {IsUnhosted(store)}").ConfigureAwait(false) == 0
            ? null
            : Finding.Warning(
                Codes.BackupUnhosted,
                "Scheduled backups have stopped, because no running node has Cluster:Backup:Folder. Start one that has. "
                    + "If you make backups in another way, set Cluster:Backup:MaxAge."
            );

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
