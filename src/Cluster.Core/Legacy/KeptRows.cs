using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>Writes rows into our journal and snapshots, many at once, as Akka's plugin would one by one.</summary>
internal abstract class KeptRows(StoreAddress store)
{
    private const string Events = "persistence_id, sequence_number, created, identifier, manifest, message, deleted";
    private const string Snapshots = "persistence_id, sequence_number, created, serializer_id, manifest, snapshot";

    public static KeptRows At(StoreAddress store, StoreSession db) =>
        store.IsPostgres ? new PostgresKeptRows(store, db) : new SqliteKeptRows(store, db);

    public Task AddEventsAsync(IReadOnlyCollection<KeptRow> rows) =>
        AddAsync(store.Table(JournalSchema.Journal), Events, rows, hasDeleted: true);

    public Task AddSnapshotsAsync(IReadOnlyCollection<KeptRow> rows) =>
        AddAsync(store.Table(JournalSchema.Snapshots), Snapshots, rows, hasDeleted: false);

    protected static long Ticks(long unixMs) => DateTime.UnixEpoch.Ticks + (unixMs * TimeSpan.TicksPerMillisecond);

    protected abstract Task WriteAsync(
        string table,
        string columns,
        IReadOnlyCollection<KeptRow> rows,
        bool hasDeleted
    );

    private Task AddAsync(string table, string columns, IReadOnlyCollection<KeptRow> rows, bool hasDeleted) =>
        rows.Count == 0 ? Task.CompletedTask : WriteAsync(table, columns, rows, hasDeleted);
}
