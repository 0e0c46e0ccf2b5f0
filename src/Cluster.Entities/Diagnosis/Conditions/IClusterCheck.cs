using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>A feature with a check that concerns the whole cluster, and so runs on one node.</summary>
internal interface IClusterCheck
{
    /// <summary>Returns the problems that have held for <paramref name="grace"/>, which a restart may take.</summary>
    Task<Finding[]> CheckAsync(StoreSession db, TimeSpan grace);
}
