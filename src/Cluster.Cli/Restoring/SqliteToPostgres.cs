using ActorCluster.Backups;
using ActorCluster.Leases;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Cli.Restoring;

/// <summary>Copies an SQLite database into PostgreSQL, for a cluster that has outgrown one machine.</summary>
internal static class SqliteToPostgres
{
    /// <summary>
    /// Copies the tables into an empty schema, inside the caller's transaction. Returns the names of the application's
    /// tables, which were left out.
    /// </summary>
    public static async Task<IReadOnlyList<string>> CopyAsync(
        string file,
        BulkConnection target,
        IReadOnlyList<Migration> schema
    )
    {
        using var source = await BulkConnection.OpenFileAsync(file).ConfigureAwait(false);
        var tables = await source.TablesAsync().ConfigureAwait(false);
        await Migrations.ApplyAsync(target.Db, target.Address, [.. schema, LeaseTable.Schema]).ConfigureAwait(false);
        // This release's migrations have just run to create the tables, and are recorded as applied. The source may
        // lack some of them, which its rows still need. So delete those records. The source's own
        // records are copied below, and the first node then runs the missing migrations on the copied rows.
        await target.Db.RunAsync($"DELETE FROM {target.Address.Table(Migrations.Table)}").ConfigureAwait(false);
        foreach (var table in tables.Where(t => t.StartsWith(ClusterTables.SamplePrefix, StringComparison.Ordinal)))
            await target
                .Db.RunAsync(
                    await source
                        .ReadTextAsync("SELECT sql FROM sqlite_master WHERE name = @table", ("table", table))
                        .ConfigureAwait(false)
                )
                .ConfigureAwait(false);
        var accounts = await IdentityTables.CreateAsync(source, target).ConfigureAwait(false);
        var leftOut = tables
            .Except(await target.TablesAsync().ConfigureAwait(false))
            .Order(StringComparer.Ordinal)
            .ToList();
        if (leftOut.Find(t => t.StartsWith("ac_", StringComparison.Ordinal)) is { } unknown)
            throw new BackupException($"The table {unknown} belongs to a newer release. Use the tool of that release.");
        foreach (var table in accounts.Union(tables.Except(leftOut)))
            await CopyAsync(source, target, table).ConfigureAwait(false);
        await IdentityTables.AdvanceIdsAsync(target, accounts).ConfigureAwait(false);
        var journal = target.Address.Table(JournalSchema.Journal);
        await target
            .Db.RunAsync(
                $"""
                SELECT setval(pg_get_serial_sequence(@journal, 'ordering'), max(ordering)) FROM {journal}
                WHERE ordering > 0
                """,
                ("journal", journal)
            )
            .ConfigureAwait(false);
        return leftOut;
    }

    private static async Task CopyAsync(BulkConnection source, BulkConnection target, string table)
    {
        var targetTable = target.Address.Table(ClusterTables.Quoted(table));

        // Remove the initial rows that the migrations have inserted.
        await target.Db.RunAsync($"DELETE FROM {targetTable}").ConfigureAwait(false);
        await using var select = source.Db.Command($"SELECT * FROM {ClusterTables.Quoted(table)}");
        using var rows = select.ExecuteReader();
        var columns = string.Join(
            ", ",
            Enumerable.Range(0, rows.FieldCount).Select(i => ClusterTables.Quoted(rows.GetName(i)))
        );
        Type[] types;
        using (var probe = target.Db.Command($"SELECT {columns} FROM {targetTable}"))
        using (var shape = probe.ExecuteReader())
            types = [.. Enumerable.Range(0, shape.FieldCount).Select(shape.GetFieldType)];
        using var import = ((NpgsqlConnection)target.Db.Connection).BeginBinaryImport(
            $"COPY {targetTable}({columns}) FROM STDIN (FORMAT BINARY)"
        );
        while (rows.Read())
        {
            import.StartRow();
            for (var i = 0; i < types.Length; i++)
            {
                if (rows.IsDBNull(i))
                    import.WriteNull();
                else if (types[i] == typeof(DateTime))
                    import.Write(rows.GetFieldValue<DateTimeOffset>(i).UtcDateTime);
                else
                    import.Write(Convert.ChangeType(rows.GetValue(i), types[i], null));
            }
        }
        import.Complete();
    }
}
