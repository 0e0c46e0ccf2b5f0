using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>Runs one command again for each row.</summary>
internal sealed class SqliteKeptRows(StoreAddress store, StoreSession db) : KeptRows(store)
{
    protected override async Task WriteAsync(
        string table,
        string columns,
        IReadOnlyCollection<KeptRow> rows,
        bool hasDeleted
    )
    {
        await using var insert = db.Command(
            $"INSERT INTO {table}({columns}) VALUES(@id, @seq, @created, {WireSerializer.Number}, @manifest, @bytes{(hasDeleted ? ", 0" : "")})",
            ("id", null),
            ("seq", null),
            ("created", null),
            ("manifest", null),
            ("bytes", null)
        );
        foreach (var row in rows)
        {
            (insert.Parameters[0].Value, insert.Parameters[1].Value, insert.Parameters[2].Value) = (
                row.Id,
                row.Seq,
                Ticks(row.AtUnixMs)
            );
            (insert.Parameters[3].Value, insert.Parameters[4].Value) = (row.Message.Manifest, row.Message.Bytes);
            await insert.ExecuteNonQueryAsync().ConfigureAwait(false);
        }
    }
}
