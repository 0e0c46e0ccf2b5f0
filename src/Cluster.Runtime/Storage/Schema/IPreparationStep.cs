using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>
/// Work that runs in the transaction that migrates the database. If the transaction is retried, all of it runs again.
/// </summary>
internal interface IPreparationStep
{
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task BeforeMigrationsAsync(StoreSession db) => Task.CompletedTask;

    /// <summary>
    /// Returns null to continue. Otherwise returns what the start must wait for, and the transaction is rolled back and
    /// retried.
    /// </summary>
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task<string?> AfterMigrationsAsync(StoreSession db) => Task.FromResult<string?>(null);

    Task CommittedAsync(StoreSession db) => Task.CompletedTask;
}
