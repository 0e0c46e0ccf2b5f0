using ActorCluster.Leases;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Backups;

/// <summary>Makes a store of a backup, where there is none: nothing is ever written over.</summary>
internal static class Restore
{
    private const long TokensAheadMin = 1_000;

    /// <returns>Tables that were left out.</returns>
    /// <exception cref="BackupException">The backup is damaged, or the place is taken.</exception>
    public static async Task<IReadOnlyList<string>> RunAsync(
        Backup backup, StoreAddress store, IReadOnlyList<Migration> schema, CancellationToken cancel)
    {
        if (backup.IsPostgres && backup.Manifest.Schema != store.Schema)
            throw new BackupException($"The backup is of the PostgreSQL schema {backup.Manifest.Schema}. Specify a PostgreSQL database with Search Path={backup.Manifest.Schema}.");
        if (store.IsPostgres) return await IntoPostgresAsync(backup, store, schema, cancel).ConfigureAwait(false);
        await IntoFileAsync(backup, store, cancel).ConfigureAwait(false);
        return [];
    }

    private static async Task IntoFileAsync(Backup backup, StoreAddress store, CancellationToken cancel)
    {
        var file = new SqliteConnectionStringBuilder(store.ConnectionString).DataSource;
        if (LivenessCheck.AnyRunsOnFile(store)) throw Runs(store);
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
            using (var target = await WholeStore.OfFileAsync(begun, writes: true).ConfigureAwait(false)) await EndIncarnationsAsync(target).ConfigureAwait(false);
            BackupShelf.Flush(begun);
            File.Move(begun, file);
        }
        finally
        {
            File.Delete(begun);
        }
    }

    private static async Task<IReadOnlyList<string>> IntoPostgresAsync(
        Backup backup, StoreAddress store, IReadOnlyList<Migration> schema, CancellationToken cancel)
    {
        using var target = await WholeStore.OpenAsync(store).ConfigureAwait(false);
        await RefuseTakenAsync(target).ConfigureAwait(false);
        if (((Npgsql.NpgsqlConnection)target.Db.Connection).PostgreSqlVersion.Major is var server && server < backup.Manifest.PostgresVersion)
            throw new BackupException(
                $"The backup is of PostgreSQL {backup.Manifest.PostgresVersion}, and this server is {server}. Restore it into that version or a newer one.");
        // A backup of 54aa57a records no version, and may need the newer programs that it was made with.
        if (backup.Manifest.PostgresVersion > 0) await PostgresTools.ExpectVersionOfAsync(target, "pg_restore", cancel).ConfigureAwait(false);
        if (!backup.IsPostgres) await PostgresFitness.ExpectUnicodeAsync(target.Db, store).ConfigureAwait(false);
        await backup.VerifyAsync(cancel).ConfigureAwait(false);
        await target.Db.RunAsync($"SELECT pg_advisory_lock({StorePreparation.TablesLock})").ConfigureAwait(false); // A node that starts meanwhile waits.
        await RefuseTakenAsync(target).ConfigureAwait(false);
        await Migrations.MakeSchemaAsync(target.Db, store).ConfigureAwait(false);
        if (backup.IsPostgres)
        {
            // pg_restore commits by itself: no node may take the store for whole before the rest is done.
            await target.Db.RunAsync($"CREATE TABLE IF NOT EXISTS {store.Table(StorePreparation.HalfRestored)}()").ConfigureAwait(false);
            await PostgresTools.RunAsync(
                "pg_restore", target, ["--single-transaction", "--no-owner", "--no-privileges", $"--schema={store.Schema}", backup.Copy], cancel)
                .ConfigureAwait(false);
        }
        await target.Db.RunAsync($"BEGIN; DROP TABLE IF EXISTS {store.Table(StorePreparation.HalfRestored)}").ConfigureAwait(false);
        var leftOut = backup.IsPostgres ? [] : await SqliteToPostgres.CopyAsync(backup.Copy, target, schema).ConfigureAwait(false);
        await target.ExpectAsync(backup.Manifest.Rows.Where(table => !leftOut.Contains(table.Key))).ConfigureAwait(false);
        await EndIncarnationsAsync(target).ConfigureAwait(false);
        await target.Db.RunAsync($"ANALYZE {store.Table(JournalSchema.Journal)}; COMMIT").ConfigureAwait(false);
        return leftOut;
    }

    private static async Task RefuseTakenAsync(WholeStore target)
    {
        var (store, tables) = (target.Address, await target.TablesAsync().ConfigureAwait(false));
        foreach (var incarnationId in tables.Contains("ac_life") ? await target.Db.ReadAsync(row => row.GetInt64(0), $"SELECT id FROM {store.Table("ac_life")}").ConfigureAwait(false) : [])
            if (await LivenessCheck.HoldsLockAsync(target.Db, store, incarnationId).ConfigureAwait(false)) throw Runs(store);
        if (tables.Any(table => table != StorePreparation.HalfRestored))
            throw new BackupException(
                $"{StoreLocation.Describe(store)} has tables, which will not be overwritten. Name another database, or run: " +
                $"ALTER SCHEMA {store.Schema} RENAME TO {store.Schema}_before");
    }

    /// <summary>Nobody need wait for those who ran when the backup was made.</summary>
    private static async Task EndIncarnationsAsync(WholeStore target)
    {
        var store = target.Address;
        await target.Db.RunAsync($"UPDATE {store.Table("ac_life")} SET state = 'Out', why = 'the store was restored' WHERE state <> 'Out'").ConfigureAwait(false);
        // Tokens that were given since the backup are known outside, also those after an earlier restore. None runs ahead of the clock.
        var token = $"{store.Sql.Greatest}(token + {TokensAheadMin}, {store.Sql.NowMs})";
        await target.Db.RunAsync($"UPDATE {store.Table("ac_controller")} SET node = '', life = 0, wanted = '', token = {token}").ConfigureAwait(false);
        var tables = await target.TablesAsync().ConfigureAwait(false);
        // This copy is intended.
        if (tables.Contains(StoreOrigin.Table)) await target.Db.RunAsync($"DELETE FROM {store.Table(StoreOrigin.Table)}").ConfigureAwait(false);
        if (tables.Contains(LeaseTable.Name))
            await target.Db.RunAsync($"UPDATE {store.Table(LeaseTable.Name)} SET life = 0, until = 0, token = {token}").ConfigureAwait(false);
    }

    private static BackupException Runs(StoreAddress store) => new($"A cluster runs on {StoreLocation.Describe(store)}. Stop all its nodes first.");
}
