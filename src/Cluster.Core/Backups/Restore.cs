using ActorCluster.Files;
using ActorCluster.Leases;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Makes a store of a backup, where there is none: nothing is ever written over.</summary>
internal static class Restore
{
    private const long TokensAheadMin = 1_000;

    /// <returns>Tables that were left out.</returns>
    /// <exception cref="BackupException">The backup is damaged, or the place is taken.</exception>
    public static async Task<IReadOnlyList<string>> RunAsync(
        Backup backup, StoreAddress store, IReadOnlyList<Migration> schema, CancellationToken cancel, FileContents? files = null)
    {
        if (backup.IsPostgres && backup.Manifest.Schema != store.Schema)
            throw new BackupException($"The backup is of the PostgreSQL schema {backup.Manifest.Schema}. Specify a PostgreSQL database with Search Path={backup.Manifest.Schema}.");
        if (backup.Manifest.Files is null) files = null;

        // It fails before the database is written, if the store does.
        Func<Task> mark = () => Task.CompletedTask;
        if (files?.Stores.Preferred is GuardedFileStore target)
            await BackupFiles.GuardAsync(async () => mark = await target.BeginMarkingAsync().ConfigureAwait(false)).ConfigureAwait(false);
        var leftOut = await BackupMethod.For(store.IsPostgres).RestoreAsync(backup, store, schema, cancel).ConfigureAwait(false);
        try
        {
            await BackupFiles.GuardAsync(mark).ConfigureAwait(false);
            if (files is not null) await new BackupFiles(backup.Folder).RestoreAsync(files, cancel).ConfigureAwait(false);
            return leftOut;
        }
        catch (BackupException cause)
        {
            throw new BackupException($"{cause.Message} Only the database is restored. Remove it, and restore again.");
        }
    }

    /// <summary>Ends the incarnations that ran when the backup was made, so that no node waits for them.</summary>
    public static async Task EndIncarnationsAsync(WholeStore target)
    {
        var store = target.Address;
        await target.Db.RunAsync($"UPDATE {store.Table("ac_life")} SET state = 'Out', why = 'the store was restored' WHERE state <> 'Out'").ConfigureAwait(false);
        // Tokens that were given since the backup are known outside, also those after an earlier restore. None runs ahead of the clock.
        var token = $"{store.Sql.Greatest}(token + {TokensAheadMin}, {store.Sql.NowMs})";
        await target.Db.RunAsync($"UPDATE {store.Table("ac_controller")} SET node = '', life = 0, wanted = '', token = {token}").ConfigureAwait(false);
        var tables = await target.TablesAsync().ConfigureAwait(false);
        // This copy is intended.
        if (tables.Contains(StoreOrigin.Table)) await target.Db.RunAsync($"DELETE FROM {store.Table(StoreOrigin.Table)}").ConfigureAwait(false);
        if (tables.Contains(FileTables.OwnersName)) await target.Db.RunAsync(FileOwners.DisownAll(store)).ConfigureAwait(false);
        if (tables.Contains(LeaseTable.Name))
            await target.Db.RunAsync($"UPDATE {store.Table(LeaseTable.Name)} SET life = 0, until = 0, token = {token}").ConfigureAwait(false);
    }

    public static BackupException Runs(StoreAddress store) =>
        new($"A cluster runs on {StoreLocation.Describe(store)}. Stop all its nodes first.");
}
