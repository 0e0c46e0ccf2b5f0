using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// Runs transactions on the tables of <see cref="PlacementSchema"/>, one at a time and over a dedicated connection.
/// Thread-safe.
/// </summary>
internal sealed class MediaRoomStore(StoreAddress store) : IAsyncDisposable
{
    private readonly StoreConnection _connection = new(store);

    /// <summary>
    /// Runs a transaction that excludes all other placement transactions in the cluster, so what it reads stays valid
    /// until it commits.
    /// </summary>
    /// <exception cref="StoreUnavailableException">
    /// The database is unavailable, or another writer held the lock for too long. The transaction may have committed.
    /// </exception>
    public Task<T> RunExclusiveAsync<T>(Func<StoreSession, Task<T>> work) =>
        _connection.TransactAsync(async db =>
        {
            foreach (var statement in store.Sql.RunAloneOn(store.Table(PlacementSchema.Rooms)))
                await db.RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
            return await work(db).ConfigureAwait(false);
        });

    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
