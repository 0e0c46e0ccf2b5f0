using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>A backup of SQLite is a database file, and a restore copies it.</summary>
internal sealed class SqliteBackupMethod : BackupMethod
{
    public override Task<int> CheckServerAsync(WholeStore source, CancellationToken cancel) => Task.FromResult(0);

    public override async Task<SortedDictionary<string, long>> CopyAsync(WholeStore source, string file, CancellationToken cancel)
    {
        await source.Db.RunAsync("VACUUM INTO @file", ("file", file)).ConfigureAwait(false);
        using var copy = await WholeStore.OfFileAsync(file).ConfigureAwait(false);
        return await copy.RowsAsync().ConfigureAwait(false);
    }

    public override async Task VerifyAsync(Backup backup, CancellationToken cancel)
    {
        using var copy = await WholeStore.OfFileAsync(backup.Copy).ConfigureAwait(false);
        if (await copy.TextAsync("PRAGMA integrity_check(1)").ConfigureAwait(false) is not "ok" and var damage)
            throw new BackupException($"{backup.Copy} is damaged: {damage}");
        await copy.ExpectAsync(backup.Manifest.Rows).ConfigureAwait(false);
    }

    public override async Task<IReadOnlyList<string>> RestoreAsync(
        Backup backup, StoreAddress store, IReadOnlyList<Migration> schema, CancellationToken cancel)
    {
        var file = SqliteEngine.PathOf(store);
        if (SqliteMembershipTable.IsAnyLocked(store)) throw Restore.Runs(store);
        // A log that is left would be played into the new file.
        if (Array.Find([file, $"{file}-wal", $"{file}-shm", $"{file}-journal"], Path.Exists) is { } taken)
            throw new BackupException($"{taken} already exists and will not be overwritten. Move {file}* elsewhere, or name another file.");
        await backup.VerifyAsync(cancel).ConfigureAwait(false);
        var begun = Path.Combine(Directory.CreateDirectory(Path.GetDirectoryName(file)!).FullName, $"restoring-{Guid.NewGuid():n}");
        try
        {
            var own = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows()) own.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            using (Stream from = File.OpenRead(backup.Copy), to = File.Open(begun, own)) await from.CopyToAsync(to, cancel).ConfigureAwait(false);
            using (var target = await WholeStore.OfFileAsync(begun, writes: true).ConfigureAwait(false))
                await Restore.EndIncarnationsAsync(target).ConfigureAwait(false);
            BackupShelf.Flush(begun);
            File.Move(begun, file);
            return [];
        }
        finally
        {
            File.Delete(begun);
        }
    }
}
