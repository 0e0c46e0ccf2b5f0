using System.Globalization;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>Backs up PostgreSQL as a dump of the schema.</summary>
internal sealed class PostgresBackupMethod : BackupMethod
{
    /// <summary>
    /// The lock timeout. A table that stays locked, for example by a forgotten migration, fails the backup instead of
    /// blocking it silently.
    /// </summary>
    private const string LockTimeout = "30s";

    public override Task<int> CheckServerAsync(BulkConnection source, CancellationToken cancel) =>
        PostgresTools.EnsureServerVersionAsync(source, "pg_dump", cancel);

    /// <summary>Dumps the schema, and counts the rows in the same snapshot.</summary>
    public override async Task<SortedDictionary<string, long>> CopyAsync(
        BulkConnection source,
        string file,
        CancellationToken cancel
    )
    {
        await source
            .Db.RunAsync($"BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL lock_timeout = '{LockTimeout}'")
            .ConfigureAwait(false);
        var snapshot = await source.ReadTextAsync("SELECT pg_export_snapshot()").ConfigureAwait(false);
        string[] arguments =
        [
            "--format=custom",
            $"--schema={source.Address.Schema}",
            $"--snapshot={snapshot}",
            $"--file={file}",
            $"--lock-wait-timeout={LockTimeout}",
        ];
        await PostgresTools
            .RunAsync(PostgresTools.ResolveProgram(source, "pg_dump"), source, arguments, cancel)
            .ConfigureAwait(false);
        return await source.CountRowsAsync().ConfigureAwait(false);
    }

    public override Task VerifyAsync(Backup backup, CancellationToken cancel) =>
        ExplainFailureAsync(
            backup,
            PostgresTools.RunAsync("pg_restore", null, ["--file=-", backup.DatabaseCopyPath], cancel),
            cancel
        );

    /// <summary>
    /// Parses the output of <c>pg_restore</c>, which prints the table in the text format of <c>COPY</c>: one row on
    /// each line, with tabs between the columns.
    /// </summary>
    public override Task ReadPiecesAsync(
        Backup backup,
        IReadOnlySet<string> files,
        Action<FilePiece> found,
        CancellationToken cancel
    ) =>
        ExplainFailureAsync(
            backup,
            PostgresTools.ReadAsync(
                "pg_restore",
                ["--data-only", $"--table={FileTables.PiecesName}", "--file=-", backup.DatabaseCopyPath],
                async output =>
                {
                    using var lines = new StreamReader(output);
                    while (await lines.ReadLineAsync(cancel).ConfigureAwait(false) is { } line)
                    {
                        if (line.Split('\t') is [var file, var part, var data] && files.Contains(file))
                            found(
                                new FilePiece(
                                    file,
                                    int.Parse(part, CultureInfo.InvariantCulture),
                                    ByteaText.Decode(data)
                                )
                            );
                    }
                },
                cancel
            ),
            cancel
        );

    /// <summary>
    /// The version is checked only after a failure, because an older program can read some newer dumps.
    /// </summary>
    private static async Task ExplainFailureAsync(Backup backup, Task reading, CancellationToken cancel)
    {
        try
        {
            await reading.ConfigureAwait(false);
        }
        catch (BackupException)
        {
            await PostgresTools.EnsureReadableAsync(backup, cancel).ConfigureAwait(false);
            throw;
        }
    }
}
