using ActorCluster.Files;
using ActorCluster.Leases;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Makes a database of a backup, where there is none: nothing is ever written over.</summary>
/// <remarks>No node starts on it before its files are back too, and a second run goes on where the first has stopped.</remarks>
/// <param name="backup">What to restore.</param>
/// <param name="store">Where.</param>
/// <param name="schema">The tables of a PostgreSQL database that takes a backup of SQLite.</param>
internal sealed class Restore(Backup backup, StoreAddress store, IReadOnlyList<Migration> schema)
{
    private const long TokensAheadMin = 1_000;

    /// <summary>Null to restore the database alone.</summary>
    public FileRestore? Files { get; init; }

    public FileTally Tally { get; init; } = new();

    /// <summary>Whether the tables are restored, so that a failure leaves a database that waits for a second run.</summary>
    public bool HasBegun { get; private set; }

    /// <returns>Tables that were left out.</returns>
    /// <exception cref="BackupException">The backup is damaged, the place is taken, or a file store has failed.</exception>
    public async Task<IReadOnlyList<string>> RunAsync(CancellationToken cancel)
    {
        if (backup.IsPostgres && backup.Manifest.Schema != store.Schema)
            throw new BackupException(
                $"The backup is of the PostgreSQL schema {backup.Manifest.Schema}. Specify a PostgreSQL database with Search Path={backup.Manifest.Schema}."
            );
        using var held = backup.Hold();
        var method = BackupMethod.For(store.IsPostgres);
        await method.HasTablesOfAsync(backup, store).ConfigureAwait(false); // Before the lock, which leaves a file.
        if (store.File is { } file)
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        await using var alone = await FileToolLock.TakeAsync(store).ConfigureAwait(false);
        var hasTables = await method.HasTablesOfAsync(backup, store).ConfigureAwait(false);
        if (Files is not null)
            await BackupFiles.GuardAsync(() => Files.PrepareAsync(hasTables, cancel)).ConfigureAwait(false);

        Tally.Begin("verifying the backup");
        await backup.VerifyDatabaseAsync(cancel).ConfigureAwait(false);
        Tally.Begin("restoring the database");
        var leftOut = hasTables ? [] : await method.RestoreAsync(backup, store, schema, cancel).ConfigureAwait(false);
        HasBegun = true;
        if (Files is not null)
            await BackupFiles.GuardAsync(() => Files.RunAsync(Tally, cancel)).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        await RestoreMarker.RemoveAsync(store).ConfigureAwait(false);
        return leftOut;
    }

    /// <summary>Ends the incarnations that ran when the backup was made, so that no node waits for them.</summary>
    public static async Task EndIncarnationsAsync(WholeStore target)
    {
        var store = target.Address;
        await target
            .Db.RunAsync(
                $"UPDATE {store.Table("ac_life")} SET state = 'Out', why = 'the store was restored' WHERE state <> 'Out'"
            )
            .ConfigureAwait(false);
        // Tokens that were given since the backup are known outside, also those after an earlier restore. None runs ahead of the clock.
        var token = $"{store.Sql.Greatest}(token + {TokensAheadMin}, {store.Sql.NowMs})";
        await target
            .Db.RunAsync($"UPDATE {store.Table("ac_controller")} SET node = '', life = 0, wanted = '', token = {token}")
            .ConfigureAwait(false);
        var tables = await target.TablesAsync().ConfigureAwait(false);
        await BackupOrigin.RenewAsync(target).ConfigureAwait(false);

        // This copy is intended.
        if (tables.Contains(StoreOrigin.Table))
            await target.Db.RunAsync($"DELETE FROM {store.Table(StoreOrigin.Table)}").ConfigureAwait(false);
        if (tables.Contains(FileTables.OwnersName))
            await target.Db.RunAsync(FileOwners.DisownAll(store)).ConfigureAwait(false);
        if (tables.Contains(LeaseTable.Name))
            await target
                .Db.RunAsync($"UPDATE {store.Table(LeaseTable.Name)} SET life = 0, until = 0, token = {token}")
                .ConfigureAwait(false);
    }

    public static BackupException Runs(StoreAddress store) =>
        new($"A cluster runs on {StoreLocation.Describe(store)}. Stop all its nodes first.");
}
