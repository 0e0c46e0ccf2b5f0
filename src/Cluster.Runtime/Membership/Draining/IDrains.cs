namespace ActorCluster.Hosting;

/// <summary>Drains nodes, for example before they are stopped. Thread-safe.</summary>
/// <remarks>
/// A drain request is stored in the database and ends with the node's current incarnation: a node that restarts or
/// rejoins accepts work again.
/// </remarks>
public interface IDrains
{
    /// <summary>
    /// Moves a node's rooms, presence and conferences to other nodes, a few at a time. Clients stay connected to it.
    /// <c>/cluster/status</c> shows how many shards it still has.
    /// </summary>
    /// <param name="node">Name of a member.</param>
    /// <param name="within">
    /// The time over which to spread the moves, at most 30 days; zero moves them as fast as possible without long
    /// interruptions.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    Task<DrainAnswer> DrainAsync(string node, TimeSpan within = default, CancellationToken cancel = default);

    /// <summary>Cancels a drain, however far it has progressed, so that the node accepts work again.</summary>
    /// <param name="node">Name of a member.</param>
    /// <param name="cancel">Stops only the wait.</param>
    Task<DrainAnswer> TakeBackAsync(string node, CancellationToken cancel = default);
}
