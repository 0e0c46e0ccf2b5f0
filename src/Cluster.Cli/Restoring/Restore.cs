using ActorCluster.Backups;
using ActorCluster.Cli.Files;
using ActorCluster.Files;
using ActorCluster.Leases;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Restoring;

/// <summary>Creates a new database from a backup. It never overwrites an existing database.</summary>
/// <remarks>
/// No node starts on the database until its files are restored too, and a second run continues where the first one
/// stopped.
/// </remarks>
/// <param name="backup">The backup to restore.</param>
/// <param name="store">The database to create.</param>
/// <param name="schema">
/// The migrations that create the tables when a backup of SQLite is restored into PostgreSQL.
/// </param>
internal sealed class Restore(Backup backup, StoreAddress store, IReadOnlyList<Migration> schema)
{
    /// <summary>The minimum amount by which a restore raises each fencing token.</summary>
    private const long MinTokenIncrease = 1_000;

    /// <summary>Restores the files; null to restore only the database.</summary>
    public FileRestore? Files { get; init; }

    public FileProgress Progress { get; init; } = new();

    /// <summary>What the operator must know of the restored database, although its tables are complete.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>
    /// Whether the tables have been restored. A failure then leaves a database that waits for a second run.
    /// </summary>
    public bool AreTablesRestored { get; private set; }

    /// <summary>Restores the tables, unless an earlier run has done so, and then the files.</summary>
    /// <returns>
    /// The names of the application's own tables that this run did not copy from a backup of SQLite into PostgreSQL. It
    /// is empty for every other restore.
    /// </returns>
    /// <exception cref="BackupException">
    /// The backup is damaged, the target is in use, or a file store failed.
    /// </exception>
    public async Task<IReadOnlyList<string>> RunAsync(CancellationToken cancel)
    {
        if (backup.IsPostgres && backup.Manifest.Schema != store.Schema)
            throw new BackupException(
                $"The backup was made from the PostgreSQL schema {backup.Manifest.Schema}. "
                    + $"Specify a PostgreSQL database with Search Path={backup.Manifest.Schema}."
            );
        using var held = backup.Hold();
        var method = RestoreMethod.For(store.IsPostgres);

        // Reject an occupied target before taking the lock, because the lock leaves a file behind.
        await method.HasTablesOfAsync(backup, store).ConfigureAwait(false);
        if (store.File is { } file)
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        await using var toolLock = await FileToolLock.TakeAsync(store).ConfigureAwait(false);
        var hasTables = await method.HasTablesOfAsync(backup, store).ConfigureAwait(false);
        if (Files is not null)
            await BackupFiles.GuardAsync(() => Files.PrepareAsync(hasTables, cancel)).ConfigureAwait(false);

        Progress.Begin("verifying the backup");
        await backup.VerifyDatabaseAsync(cancel).ConfigureAwait(false);
        Progress.Begin("restoring the database");
        var leftOut = hasTables
            ? []
            : await method.RestoreAsync(backup, store, schema, Warnings.Add, cancel).ConfigureAwait(false);
        AreTablesRestored = true;
        if (Files is not null)
            await BackupFiles.GuardAsync(() => Files.RunAsync(Progress, cancel)).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        if (await LaterErasures.RepeatAsync(store, backup.Manifest.MadeAt).ConfigureAwait(false) is { } note)
            Warnings.Add(note);
        await RestoreMarker.RemoveAsync(store).ConfigureAwait(false);
        return leftOut;
    }

    /// <summary>
    /// Marks the node incarnations that were running at the time of the backup as downed, so that no node waits for
    /// them. It also releases their controllers and leases, and marks the database as a copy.
    /// </summary>
    public static async Task EndIncarnationsAsync(BulkConnection target)
    {
        var store = target.Address;

        // The table ac_life has a row for each incarnation. The state 'Out' means downed, and "why" is the reason.
        await target
            .Db.RunAsync(
                $"""
                UPDATE {store.Table("ac_life")} SET state = 'Out', why = 'the store was restored'
                WHERE state <> 'Out'
                """
            )
            .ConfigureAwait(false);

        // External systems remember the fencing tokens that were issued after the backup, and reject lower ones. The
        // backup does not know those tokens, so raise each token to at least the current Unix time in milliseconds.
        // That exceeds them, even if an earlier restore raised them in the same way, because a token grows by far less
        // than one per millisecond.
        var token = $"{store.Sql.Greatest}(token + {MinTokenIncrease}, {store.Sql.NowMs})";

        // Clear each controller's holder ("node", and "life", its incarnation id) and any requested move ("wanted").
        await target
            .Db.RunAsync($"UPDATE {store.Table("ac_controller")} SET node = '', life = 0, wanted = '', token = {token}")
            .ConfigureAwait(false);
        var tables = await target.TablesAsync().ConfigureAwait(false);
        await BackupOrigin.RenewAsync(target).ConfigureAwait(false);

        // This copy of the database is intentional, so nodes must not reject it as an accidental one.
        if (tables.Contains(StoreOrigin.Table))
            await target.Db.RunAsync($"DELETE FROM {store.Table(StoreOrigin.Table)}").ConfigureAwait(false);
        if (tables.Contains(FileTables.OwnersName))
            await target.Db.RunAsync(FileOwners.DisownAll(store)).ConfigureAwait(false);

        // Release all leases: clear the holder's incarnation id ("life") and the expiry time ("until").
        if (tables.Contains(LeaseTable.Name))
            await target
                .Db.RunAsync($"UPDATE {store.Table(LeaseTable.Name)} SET life = 0, until = 0, token = {token}")
                .ConfigureAwait(false);
    }

    /// <summary>Returns the error for a target on which a cluster is running.</summary>
    public static BackupException ClusterRunningError(StoreAddress store) =>
        new($"A cluster is running on {StoreLocation.Describe(store)}. Stop all its nodes first.");
}
