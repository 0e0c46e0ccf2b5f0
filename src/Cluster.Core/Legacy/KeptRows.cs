using ActorCluster.Persistence;
using ActorCluster.Storage;
using Npgsql;
using NpgsqlTypes;

namespace ActorCluster.Legacy;

/// <summary>Writes rows into our journal and snapshots, many at once, as Akka's plugin would one by one.</summary>
internal sealed class KeptRows(StoreAddress store, StoreSession db)
{
    private const string Events = "persistence_id, sequence_number, created, identifier, manifest, message, deleted";
    private const string Snapshots = "persistence_id, sequence_number, created, serializer_id, manifest, snapshot";

    public Task AddEventsAsync(IReadOnlyCollection<KeptRow> rows) => AddAsync(store.Table(JournalSchema.Journal), Events, rows, hasDeleted: true);

    public Task AddSnapshotsAsync(IReadOnlyCollection<KeptRow> rows) => AddAsync(store.Table(JournalSchema.Snapshots), Snapshots, rows, hasDeleted: false);

    private Task AddAsync(string table, string columns, IReadOnlyCollection<KeptRow> rows, bool hasDeleted) =>
        rows.Count == 0 ? Task.CompletedTask : store.IsPostgres ? CopyAsync(table, columns, rows, hasDeleted) : InsertAsync(table, columns, rows, hasDeleted);

    private async Task InsertAsync(string table, string columns, IReadOnlyCollection<KeptRow> rows, bool hasDeleted)
    {
        await using var insert = db.Command(
            $"INSERT INTO {table}({columns}) VALUES(@id, @seq, @created, {WireSerializer.Number}, @manifest, @bytes{(hasDeleted ? ", 0" : "")})",
            ("id", null), ("seq", null), ("created", null), ("manifest", null), ("bytes", null));
        foreach (var row in rows)
        {
            (insert.Parameters[0].Value, insert.Parameters[1].Value, insert.Parameters[2].Value) = (row.Id, row.Seq, Ticks(row.AtUnixMs));
            (insert.Parameters[3].Value, insert.Parameters[4].Value) = (row.Message.Manifest, row.Message.Bytes);
            await insert.ExecuteNonQueryAsync().ConfigureAwait(false);
        }
    }

    private async Task CopyAsync(string table, string columns, IReadOnlyCollection<KeptRow> rows, bool hasDeleted)
    {
        await using var copy = await ((NpgsqlConnection)db.Connection).BeginBinaryImportAsync($"COPY {table}({columns}) FROM STDIN (FORMAT BINARY)").ConfigureAwait(false);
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
            if (hasDeleted) await copy.WriteAsync(false, NpgsqlDbType.Boolean).ConfigureAwait(false);
        }
        await copy.CompleteAsync().ConfigureAwait(false);
    }

    private static long Ticks(long unixMs) => DateTime.UnixEpoch.Ticks + (unixMs * TimeSpan.TicksPerMillisecond);
}
