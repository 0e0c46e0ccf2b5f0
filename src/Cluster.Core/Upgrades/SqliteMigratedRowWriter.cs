using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>Writes the migrated rows to SQLite by executing one reused command for each row.</summary>
internal sealed class SqliteMigratedRowWriter(StoreAddress store, StoreSession db) : MigratedRowWriter(store)
{
    protected override async Task WriteAsync(
        string table,
        string columns,
        IReadOnlyCollection<MigratedRow> rows,
        bool hasDeletedColumn
    )
    {
        var deletedValue = hasDeletedColumn ? ", 0" : "";
        await using var insert = db.Command(
            $"""
            INSERT INTO {table}({columns})
            VALUES(@id, @seq, @created, {WireSerializer.Number}, @manifest, @bytes{deletedValue})
            """,
            ("id", null),
            ("seq", null),
            ("created", null),
            ("manifest", null),
            ("bytes", null)
        );
        foreach (var row in rows)
        {
            insert.Parameters[0].Value = row.Id;
            insert.Parameters[1].Value = row.Seq;
            insert.Parameters[2].Value = Ticks(row.AtUnixMs);
            insert.Parameters[3].Value = row.Message.Manifest;
            insert.Parameters[4].Value = row.Message.Bytes;
            await insert.ExecuteNonQueryAsync().ConfigureAwait(false);
        }
    }
}
