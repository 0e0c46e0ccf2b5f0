namespace ActorCluster.Hosting;

/// <summary>Empties nodes, for example before they are stopped. Thread-safe.</summary>
/// <remarks>An order stands in the store, and ends with this life of its node: one that is started again, or begins anew, takes its share.</remarks>
public interface IDrains
{
    /// <summary>Has the rooms, presence and conferences of a node go to others, a few at a time. Clients stay connected to it. <c>/cluster/status</c> tells how many shards it still has.</summary>
    /// <param name="node">Name of a member.</param>
    /// <param name="within">Spreads the moves over so long, 30 days at most; zero: as fast as they disturb nobody for long.</param>
    /// <param name="cancel">Ends the waiting.</param>
    Task<DrainAnswer> DrainAsync(string node, TimeSpan within = default, CancellationToken cancel = default);

    /// <summary>The node takes its share again, however much of it has gone.</summary>
    /// <param name="node">Name of a member.</param>
    /// <param name="cancel">Ends the waiting.</param>
    Task<DrainAnswer> TakeBackAsync(string node, CancellationToken cancel = default);
}
