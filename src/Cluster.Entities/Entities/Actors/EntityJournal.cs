using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// Gives entities direct access to the journal, outside Akka.Persistence, to check that their memory is still valid.
/// Thread-safe.
/// </summary>
internal sealed class EntityJournal
{
    private readonly QueryBatcher<long> _highest;
    private int _rollbackCount;

    public EntityJournal(StoreAddress store)
    {
        Store = store;
        Reader = new StoreReader(store);
        // A separate reader, so that replies do not wait for long reads.
        _highest = RecoveryQueries.HighestOf(store, new StoreReader(store));
    }

    public StoreAddress Store { get; }

    public StoreReader Reader { get; }

    public EffectTable Effects => field ??= new(Store);

    public StoreHealth Health => Store.Health;

    /// <summary>
    /// How often this node has noticed that the database may have been rolled back and lost commits, as in a failover.
    /// An entity restarts if this count has changed since the entity was loaded.
    /// </summary>
    public int RollbackCount => Volatile.Read(ref _rollbackCount);

    /// <summary>Whether the database is unavailable to this node.</summary>
    public Func<bool> IsUnavailable { get; set; } = static () => false;

    /// <summary>Records that the database may have lost commits, as after a failover of the database.</summary>
    public void RecordLostCommits() => Interlocked.Increment(ref _rollbackCount);

    /// <summary>
    /// Returns the sequence number of an entity's newest event; 0 for none. Concurrent calls share one query.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<long> HighestOfAsync(string persistenceId) =>
        _highest.ReadAsync(new QueryKey(persistenceId, 0), CancellationToken.None);
}
