using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// Writes events and snapshots to the database, combining those of many actors in one commit. Thread-safe.
/// </summary>
internal interface IStoreWriter : IDisposable
{
    /// <summary>Creates the writer for PostgreSQL or SQLite.</summary>
    /// <param name="store">The database.</param>
    /// <param name="lanes">
    /// The number of connections that commit concurrently on PostgreSQL. SQLite always uses one.
    /// </param>
    static IStoreWriter For(StoreAddress store, int lanes = PostgresWriter.DefaultLanes) =>
        store.IsPostgres ? new PostgresWriter(store, lanes) : new SqliteWriter(store);

    /// <summary>Queues a write. The task completes when the write is durable.</summary>
    /// <exception cref="JournalConflictException">
    /// The events do not continue their actor's journal; none of them was written.
    /// </exception>
    /// <exception cref="System.Data.Common.DbException">
    /// The database failed; the write may or may not be committed.
    /// </exception>
    Task WriteAsync(StoreWork work);
}
