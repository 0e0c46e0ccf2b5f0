using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>The time of the newest backup, and its location as <c>machine:path</c>.</summary>
internal sealed record LastBackup(DateTimeOffset At, string Folder);

/// <summary>
/// Detects a backup folder that would not survive a disaster, such as the empty mount point of a lost network share or
/// a folder on the database's disk.
/// </summary>
/// <remarks>
/// The CLI reports vanished backups once and still exits with 0, because a script may have moved them on purpose.
/// </remarks>
internal sealed class BackupFolder(StoreAddress store, string folder)
{
    /// <summary>
    /// The table that records when each folder last received a backup. It tells a new, empty folder from one whose
    /// backups have vanished.
    /// </summary>
    public const string Table = "ac_backup";

    private readonly string _path = Path.GetFullPath(folder);

    private string Key => $"{Environment.MachineName}:{_path}";

    public static IEnumerable<string> Statements(StoreAddress store) =>
        // "made_at" is the time of the folder's newest backup, in Unix milliseconds.
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(folder TEXT PRIMARY KEY, made_at BIGINT NOT NULL)"];

    /// <summary>Returns the newest recorded backup in any folder, or null if none was ever recorded.</summary>
    public static async Task<LastBackup?> LastAsync(StoreAddress store, StoreSession db) =>
        (
            await db.ReadAsync(
                    row => new LastBackup(DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)), row.GetString(1)),
                    $"SELECT made_at, folder FROM {store.Table(Table)} ORDER BY made_at DESC LIMIT 1"
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>
    /// Returns a warning if any machine has made backups under this path, and otherwise null. Call it for a folder that
    /// has no backups.
    /// </summary>
    /// <param name="db">A session of the database.</param>
    /// <param name="isForNode">True to word the warning for a node, false for the CLI.</param>
    public async Task<string?> VanishedWarningAsync(StoreSession db, bool isForNode = true)
    {
        var name = isForNode ? "Cluster:Backup:Folder" : _path;
        var advice = isForNode
            ? "mount it again, then restart this node"
            : "move this local folder away, and mount the share again";
        var warnings = await db.ReadAsync(
                row =>
                {
                    var madeAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0));
                    var machine = row.GetString(1).Split(':')[0];
                    return $"The backups in {name} have vanished; the last was made at {madeAt:u} on {machine}. "
                        + $"If the folder is a share, {advice}.";
                },
                $"""
                SELECT made_at, folder FROM {store.Table(Table)}
                WHERE substr(folder, length(folder) - length(@path) + 1) = @path
                ORDER BY made_at DESC LIMIT 1
                """,
                ("path", $":{_path}")
            )
            .ConfigureAwait(false);
        return warnings.FirstOrDefault();
    }

    /// <summary>Records in the database that this folder has received a backup.</summary>
    public async Task RecordAsync(Backup made)
    {
        await using var connection = new StoreConnection(store);
        await connection
            .WriteAsync(db =>
                db.RunAsync(
                    $"""
                    INSERT INTO {store.Table(Table)}(folder, made_at) VALUES(@folder, @at)
                    ON CONFLICT (folder) DO UPDATE SET made_at = excluded.made_at
                    """,
                    ("folder", Key),
                    ("at", made.Manifest.MadeAt.ToUnixTimeMilliseconds())
                )
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Returns a warning if the folder is on the same file system as the SQLite file, and otherwise null.
    /// </summary>
    public string? SameDiskWarning() =>
        store.File is { } file && MountOf(_path) == MountOf(file)
            ? "Cluster:Backup:Folder is on the database's disk, so both are lost together. "
                + "Specify a folder on another disk, or mount its share."
            : null;

    private static string? MountOf(string path) =>
        Volumes.FindMountPoint(
            StoreLocation.RealPathOf(Path.TrimEndingDirectorySeparator(path)),
            Directory.GetLogicalDrives(),
            CurrentSystem.Platform
        );
}
