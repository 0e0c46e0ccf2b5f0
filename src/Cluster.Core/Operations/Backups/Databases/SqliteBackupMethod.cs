using ActorCluster.Files;
using ActorCluster.Persistence;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Backups;

/// <summary>Backs up SQLite as a database file.</summary>
internal sealed class SqliteBackupMethod : BackupMethod
{
    /// <summary>The result code <c>SQLITE_FULL</c>: the disk is full.</summary>
    private const int SqliteFull = 13;

    public override Task<int> CheckServerAsync(BulkConnection source, CancellationToken cancel) => Task.FromResult(0);

    public override async Task<SortedDictionary<string, long>> CopyAsync(
        BulkConnection source,
        string file,
        CancellationToken cancel
    )
    {
        try
        {
            if (await SqliteCustomTables.FindAsync(source.Db).ConfigureAwait(false) is { Count: > 0 })
                await CopyPagesAsync(source, file).ConfigureAwait(false);
            else
                await source.Db.RunAsync("VACUUM INTO @file", ("file", file)).ConfigureAwait(false);
        }
        catch (SqliteException cause) when (cause.SqliteErrorCode == SqliteFull)
        {
            throw new BackupException(
                $"The disk of {file} is full. It needs room for one more backup than the number that is kept."
            );
        }

        using var copy = await BulkConnection.OpenFileAsync(file).ConfigureAwait(false);
        return await copy.CountRowsAsync().ConfigureAwait(false);
    }

    public override async Task VerifyAsync(Backup backup, CancellationToken cancel)
    {
        using var copy = await BulkConnection.OpenFileAsync(backup.DatabaseCopyPath).ConfigureAwait(false);
        if (await SqliteCustomTables.FindDamageAsync(copy.Db).ConfigureAwait(false) is ({ } damage, _))
            throw new BackupException($"{backup.DatabaseCopyPath} is damaged: {damage}");
        await copy.VerifyRowCountsAsync(backup.Manifest.Rows).ConfigureAwait(false);
    }

    public override async Task ReadPiecesAsync(
        Backup backup,
        IReadOnlySet<string> files,
        Action<FilePiece> found,
        CancellationToken cancel
    )
    {
        using var copy = await BulkConnection.OpenFileAsync(backup.DatabaseCopyPath).ConfigureAwait(false);
        foreach (var file in files)
        {
            await copy
                .Db.ReadAsync(
                    row =>
                    {
                        cancel.ThrowIfCancellationRequested();
                        found(new FilePiece(file, row.GetInt32(0), row.GetFieldValue<byte[]>(1)));
                        return true;
                    },
                    $"SELECT part, data FROM {FileTables.PiecesName} WHERE file = @file",
                    ("file", file)
                )
                .ConfigureAwait(false);
        }
    }

    /// <summary>Unlike <c>VACUUM</c>, this rebuilds no index, but it also copies the free pages.</summary>
    private static async Task CopyPagesAsync(BulkConnection source, string file)
    {
        await File.WriteAllBytesAsync(file, []).ConfigureAwait(false);
        using var copy = await BulkConnection.OpenFileAsync(file, writes: true).ConfigureAwait(false);
        ((SqliteConnection)source.Db.Connection).BackupDatabase((SqliteConnection)copy.Db.Connection);
        // The copy has taken over the source's WAL mode, in which each reader would leave files beside it.
        await copy.Db.RunAsync("PRAGMA journal_mode = DELETE").ConfigureAwait(false);
    }
}
