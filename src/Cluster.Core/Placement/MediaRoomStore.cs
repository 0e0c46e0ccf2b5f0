using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>Transactions on the tables of <see cref="PlacementSchema"/>, over a connection of their own. Thread-safe: one at a time.</summary>
internal sealed class MediaRoomStore(StoreAddress store) : IAsyncDisposable
{
    private readonly StoreLine _line = new(store);

    /// <summary>Runs alone in the whole cluster: what it reads holds until it has written.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer, or another writer held it for too long; the work may have been done.</exception>
    public Task<T> RunAloneAsync<T>(Func<StoreSession, Task<T>> work) =>
        _line.TransactAsync(async db =>
        {
            foreach (var statement in store.Sql.RunAloneOn(store.Table(PlacementSchema.Rooms)))
                await db.RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
            return await work(db).ConfigureAwait(false);
        });

    public ValueTask DisposeAsync() => _line.DisposeAsync();
}
