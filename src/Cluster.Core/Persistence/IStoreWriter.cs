using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Writes journal and snapshots, those of many actors in one commit. Thread-safe.</summary>
internal interface IStoreWriter : IDisposable
{
    /// <param name="store">The database.</param>
    /// <param name="lanes">How many commits may run at a time, if the database allows several.</param>
    static IStoreWriter For(StoreAddress store, int lanes = PostgresWriter.DefaultLanes) =>
        store.IsPostgres ? new PostgresWriter(store, lanes) : new SqliteWriter(store);

    /// <summary>Ends when it is on stable storage.</summary>
    /// <exception cref="JournalConflictException">Events do not continue their actor's journal; nothing of them was written.</exception>
    /// <exception cref="System.Data.Common.DbException">The store failed; it may be written or not.</exception>
    Task WriteAsync(StoreWork work);
}
