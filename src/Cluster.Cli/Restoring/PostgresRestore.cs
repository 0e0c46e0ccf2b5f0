using ActorCluster.Backups;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Restoring;

/// <summary>Restores a dump of the schema, or a backup of SQLite, into PostgreSQL.</summary>
internal sealed class PostgresRestore : RestoreMethod
{
    public override async Task<bool> HasTablesOfAsync(Backup backup, StoreAddress store)
    {
        using var target = await BulkConnection.OpenAsync(store).ConfigureAwait(false);
        return await RejectIfTakenAsync(target, backup).ConfigureAwait(false) is { HasTables: true };
    }

    public override async Task<IReadOnlyList<string>> RestoreAsync(
        Backup backup,
        StoreAddress store,
        IReadOnlyList<Migration> schema,
        Action<string> warn,
        CancellationToken cancel
    )
    {
        using var target = await BulkConnection.OpenAsync(store).ConfigureAwait(false);
        var server = PostgresTools.VersionOf(target);
        if (server < backup.Manifest.PostgresVersion)
            throw new BackupException(
                $"The backup was made from PostgreSQL {backup.Manifest.PostgresVersion}, and this server is {server}. "
                    + "Restore it into that version or a newer one."
            );
        // A backup that records no server version may have been made by a pg_dump that is newer than the server.
        // Such a dump needs an equally new pg_restore, so the program's version is not checked then.
        if (backup.Manifest.PostgresVersion > 0)
            await PostgresTools.EnsureServerVersionAsync(target, "pg_restore", cancel).ConfigureAwait(false);
        if (!backup.IsPostgres)
            await PostgresRequirements.ExpectUnicodeAsync(target.Db, store).ConfigureAwait(false);

        // A node that starts during the restore waits for this lock.
        await target.Db.RunAsync($"SELECT pg_advisory_lock({PostgresEngine.SchemaLock})").ConfigureAwait(false);
        var isDumpLoaded = await RejectIfTakenAsync(target, backup).ConfigureAwait(false) is not null;
        await PostgresEngine.CreateSchemaAsync(target.Db, store).ConfigureAwait(false);

        // pg_restore commits in its own transaction, so commit the restore marker before it runs. Otherwise a crash
        // could leave restored tables without a marker, and nodes would start on them.
        await target.Db.RunAsync("BEGIN").ConfigureAwait(false);
        await RestoreMarker.WriteAsync(target, backup, hasTables: false).ConfigureAwait(false);
        await target.Db.RunAsync("COMMIT").ConfigureAwait(false);
        if (backup.IsPostgres && !isDumpLoaded)
            await LoadDumpAsync(backup, target, warn, cancel).ConfigureAwait(false);

        await target.Db.RunAsync("BEGIN").ConfigureAwait(false);
        var leftOut = backup.IsPostgres
            ? []
            : await SqliteToPostgres.CopyAsync(backup.DatabaseCopyPath, target, schema).ConfigureAwait(false);

        // Only the cluster's tables are compared. An application's table may belong to an extension, which is not
        // dumped, or may have been truncated before its rows were counted.
        await target
            .VerifyRowCountsAsync(backup.Manifest.Rows.Where(table => ClusterTables.Includes(table.Key)))
            .ConfigureAwait(false);
        await Restore.EndIncarnationsAsync(target).ConfigureAwait(false);
        await RestoreMarker.WriteAsync(target, backup, hasTables: true).ConfigureAwait(false);
        await target.Db.RunAsync($"ANALYZE {store.Table(JournalSchema.Journal)}; COMMIT").ConfigureAwait(false);
        return leftOut;
    }

    /// <summary>
    /// Creates the extensions and loads the dump. A missing extension is only a warning if the dump loads without it.
    /// </summary>
    private static async Task LoadDumpAsync(
        Backup backup,
        BulkConnection target,
        Action<string> warn,
        CancellationToken cancel
    )
    {
        var missing = new List<string>();
        foreach (var extension in backup.Manifest.Extensions ?? [])
        {
            if (await extension.TryCreateAsync(target.Db).ConfigureAwait(false) is { } problem)
                missing.Add(problem);
        }

        var program =
            backup.Manifest.PostgresVersion > 0 ? PostgresTools.ResolveProgram(target, "pg_restore") : "pg_restore";
        string[] arguments =
        [
            "--single-transaction",
            "--no-owner",
            "--no-privileges",
            $"--schema={target.Address.Schema}",
            backup.DatabaseCopyPath,
        ];
        try
        {
            await PostgresTools.RunAsync(program, target, arguments, cancel).ConfigureAwait(false);
        }
        catch (BackupException cause) when (missing.Count > 0)
        {
            throw new BackupException($"{string.Join(' ', missing)} Then run restore again. {cause.Message}");
        }
        missing.ForEach(warn);
    }

    /// <summary>Throws if the schema has tables that do not come from an earlier run of this restore.</summary>
    /// <returns>The marker of an earlier run that has left tables, or null if the schema is empty.</returns>
    private static async Task<RestoreMarker?> RejectIfTakenAsync(BulkConnection target, Backup backup)
    {
        var store = target.Address;
        var tables = await target.TablesAsync().ConfigureAwait(false);
        tables.ExceptWith(await PostgresExtension.TablesAsync(target).ConfigureAwait(false));
        if (tables.All(table => table == StorePreparation.RestoreMarkerTable))
            return null;
        if (await RestoreMarker.ReadAsync(target).ConfigureAwait(false) is { } marker)
            return marker.Matches(backup)
                ? marker
                : throw marker.OtherBackupError(store, $"run: DROP SCHEMA {store.Schema} CASCADE");
        // A cluster may be running on this schema, which gets its own error. Each running node holds an advisory lock
        // for its row in the membership table (ac_life), so check those locks.
        var incarnations = tables.Contains("ac_life")
            ? await target
                .Db.ReadAsync(row => row.GetInt64(0), $"SELECT id FROM {store.Table("ac_life")}")
                .ConfigureAwait(false)
            : [];
        foreach (var id in incarnations)
        {
            if (await PostgresMembershipTable.IsLockedAsync(target.Db, id, inAnyDatabase: false).ConfigureAwait(false))
                throw Restore.ClusterRunningError(store);
        }

        throw new BackupException(
            $"{StoreLocation.Describe(store)} has tables, which will not be overwritten. "
                + $"Specify another database, or run: ALTER SCHEMA {store.Schema} RENAME TO {store.Schema}_before"
        );
    }
}
