using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>When the newest backup was made, and on which machine and in which folder.</summary>
internal sealed record LastBackup(DateTimeOffset At, string Folder);

/// <summary>Notices a backup folder that would not survive what backups are for, such as the empty mount point of a share that is gone.</summary>
internal sealed class BackupFolder(StoreAddress store, string folder)
{
    /// <summary>When each folder last got a backup. The folder itself cannot tell that it has lost them.</summary>
    public const string Table = "ac_backup";

    private readonly string _path = Path.GetFullPath(folder);

    private string Key => $"{Environment.MachineName}:{_path}";

    public static IEnumerable<string> Statements(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(folder TEXT PRIMARY KEY, made_at BIGINT NOT NULL)"];

    /// <summary>Null if none was ever made.</summary>
    public static async Task<LastBackup?> LastAsync(StoreAddress store, StoreSession db) =>
        (
            await db.ReadAsync(
                    row => new LastBackup(DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)), row.GetString(1)),
                    $"SELECT made_at, folder FROM {store.Table(Table)} ORDER BY made_at DESC LIMIT 1"
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>For a folder without backups: a warning if some were made under its path, on any machine; else null.</summary>
    public async Task<string?> VanishedAsync(StoreSession db, bool isOfNode = true) =>
        (
            await db.ReadAsync(
                    row =>
                        $"The backups in {(isOfNode ? "Cluster:Backup:Folder" : _path)} have vanished; the last was made at "
                        + $"{DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)):u} on {row.GetString(1).Split(':')[0]}. "
                        + $"If the folder is a share, {(isOfNode ? "mount it again, then restart this node" : "move this one away and mount it")}.",
                    $"""
                    SELECT made_at, folder FROM {store.Table(Table)}
                    WHERE substr(folder, length(folder) - length(@path) + 1) = @path ORDER BY made_at DESC LIMIT 1
                    """,
                    ("path", $":{_path}")
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    public async Task NoteAsync(Backup made)
    {
        await using var line = new StoreLine(store);
        await line.WriteAsync(db =>
                db.RunAsync(
                    $"INSERT INTO {store.Table(Table)} VALUES(@folder, @at) ON CONFLICT (folder) DO UPDATE SET made_at = excluded.made_at",
                    ("folder", Key),
                    ("at", made.Manifest.MadeAt.ToUnixTimeMilliseconds())
                )
            )
            .ConfigureAwait(false);
    }

    /// <summary>A warning if the folder is on the file system of the SQLite file; else null.</summary>
    public string? OnTheDatabasesDisk() =>
        store.File is { } file && MountOf(_path) == MountOf(file)
            ? "Cluster:Backup:Folder is on the database's disk, so both are lost together. Name a folder on another disk, or mount its share."
            : null;

    private static string? MountOf(string path) =>
        Volumes.Of(
            StoreLocation.RealPathOf(Path.TrimEndingDirectorySeparator(path)),
            Directory.GetLogicalDrives(),
            CurrentSystem.Platform
        );
}
