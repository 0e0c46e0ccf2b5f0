using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// Writes rows to our journal and snapshot tables in bulk, in the same format in which Akka's persistence plugin would
/// write them one by one.
/// </summary>
internal abstract class MigratedRowWriter(StoreAddress store)
{
    private const string EventColumns =
        "persistence_id, sequence_number, created, identifier, manifest, message, deleted";
    private const string SnapshotColumns =
        "persistence_id, sequence_number, created, serializer_id, manifest, snapshot";

    public static MigratedRowWriter Create(StoreAddress store, StoreSession db) =>
        store.IsPostgres ? new PostgresMigratedRowWriter(store, db) : new SqliteMigratedRowWriter(store, db);

    public Task AddEventsAsync(IReadOnlyCollection<MigratedRow> rows) =>
        AddAsync(store.Table(JournalSchema.Journal), EventColumns, rows, hasDeletedColumn: true);

    public Task AddSnapshotsAsync(IReadOnlyCollection<MigratedRow> rows) =>
        AddAsync(store.Table(JournalSchema.Snapshots), SnapshotColumns, rows, hasDeletedColumn: false);

    protected static long Ticks(long unixMs) => DateTime.UnixEpoch.Ticks + (unixMs * TimeSpan.TicksPerMillisecond);

    protected abstract Task WriteAsync(
        string table,
        string columns,
        IReadOnlyCollection<MigratedRow> rows,
        bool hasDeletedColumn
    );

    private Task AddAsync(string table, string columns, IReadOnlyCollection<MigratedRow> rows, bool hasDeletedColumn) =>
        rows.Count == 0 ? Task.CompletedTask : WriteAsync(table, columns, rows, hasDeletedColumn);
}
