using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>What entities need to know of the journal beside Akka.Persistence: whether their memory can be trusted. Thread-safe.</summary>
internal class EntityJournal
{
    private readonly QueryBatcher<long> _highest;
    private int _losses;

    public EntityJournal(StoreAddress store)
    {
        Store = store;
        Reader = new StoreReader(store);
        _highest = RecoveryQueries.HighestOf(store, new StoreReader(store)); // Its own, so that no answer waits behind long reads.
    }

    public StoreAddress Store { get; }

    public StoreReader Reader { get; }

    public StoreHealth Health => Store.Health;

    /// <summary>How often the database has gone back, as far as this node knows. Entities that were loaded before that restart.</summary>
    public int Losses => Volatile.Read(ref _losses);

    /// <summary>Whether the database is unavailable to this node.</summary>
    public Func<bool> IsAway { get; set; } = static () => false;

    /// <summary>The database may have lost commits, as after its failover.</summary>
    public void WentBack() => Interlocked.Increment(ref _losses);

    /// <summary>The sequence number of an entity's newest event; 0 for none. Entities that ask at the same time share a query.</summary>
    /// <exception cref="DbException">The database does not answer.</exception>
    public Task<long> HighestOfAsync(string persistenceId) =>
        _highest.ReadAsync(new QueryKey(persistenceId, 0), CancellationToken.None);
}
