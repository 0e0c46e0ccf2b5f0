using ActorCluster.Persistence;
using ActorCluster.Storage;
using Npgsql;
using NpgsqlTypes;

namespace ActorCluster.Upgrades;

/// <summary>Writes the migrated rows to PostgreSQL with a binary <c>COPY</c>.</summary>
internal sealed class PostgresMigratedRowWriter(StoreAddress store, StoreSession db) : MigratedRowWriter(store)
{
    protected override async Task WriteAsync(
        string table,
        string columns,
        IReadOnlyCollection<MigratedRow> rows,
        bool hasDeletedColumn
    )
    {
        await using var copy = await ((NpgsqlConnection)db.Connection)
            .BeginBinaryImportAsync($"COPY {table}({columns}) FROM STDIN (FORMAT BINARY)")
            .ConfigureAwait(false);
        copy.Timeout = TimeSpan.FromMinutes(1);
        foreach (var row in rows)
        {
            await copy.StartRowAsync().ConfigureAwait(false);
            await copy.WriteAsync(row.Id, NpgsqlDbType.Text).ConfigureAwait(false);
            await copy.WriteAsync(row.Seq, NpgsqlDbType.Bigint).ConfigureAwait(false);
            await copy.WriteAsync(Ticks(row.AtUnixMs), NpgsqlDbType.Bigint).ConfigureAwait(false);
            await copy.WriteAsync((long)WireSerializer.Number, NpgsqlDbType.Bigint).ConfigureAwait(false);
            await copy.WriteAsync(row.Message.Manifest, NpgsqlDbType.Text).ConfigureAwait(false);
            await copy.WriteAsync(row.Message.Bytes, NpgsqlDbType.Bytea).ConfigureAwait(false);
            if (hasDeletedColumn)
                await copy.WriteAsync(false, NpgsqlDbType.Boolean).ConfigureAwait(false);
        }
        await copy.CompleteAsync().ConfigureAwait(false);
    }
}
