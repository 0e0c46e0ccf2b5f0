using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Makes a starting node reserve its connections if PostgreSQL has few. A node that opened them on demand would be
/// ready, and then fail the requests for which it gets none.
/// </summary>
internal static class ConnectionReserve
{
    /// <summary>Waits until the database has the connections that the node needs.</summary>
    public static Task TakeIfScarceAsync(StoreAddress store, NodeContext context)
    {
        (int Free, int Limit)? counted = null;
        return StorePreparation.RetryAsync(store, TryAsync, context.ReportDatabaseWait, context.Stopping);

        async Task<string?> TryAsync(StoreSession db)
        {
            var plan = store.Postgres.Plan;
            // Counting may occupy all free connections for a moment, so a node that waits does not repeat it.
            counted ??= await FreeConnections.CountAsync(db, store.Postgres, plan.AmpleLimit).ConfigureAwait(false);
            var (free, limit) = counted.Value;
            if (plan.IsAmple(free, limit))
                return null;
            var poolSize = plan.PoolSizeFor(free, limit);
            counted = (0, 0); // If this attempt fails, the next ones ask for the fewest.
            await store.Postgres.ReserveAsync(poolSize).ConfigureAwait(false);
            context.Log.ConnectionsReserved(plan.HeldWith(poolSize), poolSize, plan.AmpleLimit);
            return null;
        }
    }
}
