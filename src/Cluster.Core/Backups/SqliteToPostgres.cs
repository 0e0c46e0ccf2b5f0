using ActorCluster.Leases;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>Copies a cluster that has outgrown one machine.</summary>
internal static class SqliteToPostgres
{
    /// <summary>The sample server's tables, which it writes down so that both databases take them.</summary>
    private const string OfSample = "sample_";

    public static bool IsOurs(string table) =>
        table.StartsWith("ac_", StringComparison.Ordinal) || table.StartsWith(OfSample, StringComparison.Ordinal);

    /// <summary>Into an empty schema, inside the caller's transaction. Returns the tables that are none of ours, and were left out.</summary>
    public static async Task<IReadOnlyList<string>> CopyAsync(
        string file,
        WholeStore target,
        IReadOnlyList<Migration> schema
    )
    {
        using var source = await WholeStore.OfFileAsync(file).ConfigureAwait(false);
        var tables = await source.TablesAsync().ConfigureAwait(false);
        await Migrations.ApplyAsync(target.Db, target.Address, [.. schema, LeaseTable.Schema]).ConfigureAwait(false);
        // Only the source's records count: the first node runs the other migrations over the copied rows.
        await target.Db.RunAsync($"DELETE FROM {target.Address.Table(Migrations.Table)}").ConfigureAwait(false);
        foreach (var table in tables.Where(t => t.StartsWith(OfSample, StringComparison.Ordinal)))
            await target
                .Db.RunAsync(
                    await source
                        .TextAsync("SELECT sql FROM sqlite_master WHERE name = @table", ("table", table))
                        .ConfigureAwait(false)
                )
                .ConfigureAwait(false);
        var leftOut = tables
            .Except(await target.TablesAsync().ConfigureAwait(false))
            .Order(StringComparer.Ordinal)
            .ToList();
        if (leftOut.Find(t => t.StartsWith("ac_", StringComparison.Ordinal)) is { } unknown)
            throw new BackupException($"The table {unknown} is of a newer release. Take the tool of that one.");
        foreach (var table in tables.Except(leftOut))
            await CopyAsync(source, target, table).ConfigureAwait(false);
        var journal = target.Address.Table(JournalSchema.Journal);
        await target
            .Db.RunAsync(
                $"SELECT setval(pg_get_serial_sequence(@journal, 'ordering'), max(ordering)) FROM {journal}",
                ("journal", journal)
            )
            .ConfigureAwait(false);
        return leftOut;
    }

    private static async Task CopyAsync(WholeStore source, WholeStore target, string table)
    {
        var into = target.Address.Table(WholeStore.Quoted(table));
        await target.Db.RunAsync($"DELETE FROM {into}").ConfigureAwait(false); // What a new store begins with.
        await using var select = source.Db.Command($"SELECT * FROM {WholeStore.Quoted(table)}");
        using var rows = select.ExecuteReader();
        var columns = string.Join(
            ", ",
            Enumerable.Range(0, rows.FieldCount).Select(i => WholeStore.Quoted(rows.GetName(i)))
        );
        Type[] types;
        using (var none = target.Db.Command($"SELECT {columns} FROM {into}"))
        using (var shape = none.ExecuteReader())
            types = [.. Enumerable.Range(0, shape.FieldCount).Select(shape.GetFieldType)];
        using var import = ((NpgsqlConnection)target.Db.Connection).BeginBinaryImport(
            $"COPY {into}({columns}) FROM STDIN (FORMAT BINARY)"
        );
        while (rows.Read())
        {
            import.StartRow();
            for (var i = 0; i < types.Length; i++)
            {
                if (rows.IsDBNull(i))
                    import.WriteNull();
                else
                    import.Write(Convert.ChangeType(rows.GetValue(i), types[i], null));
            }
        }
        import.Complete();
    }
}
