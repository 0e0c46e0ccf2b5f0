using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>
/// Work that runs in the transaction that migrates the database. If the transaction is retried, all of it runs again.
/// </summary>
internal interface IPreparationStep
{
    /// <summary>Runs in the transaction, before the missing migrations are applied.</summary>
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task BeforeMigrationsAsync(StoreSession db) => Task.CompletedTask;

    /// <summary>
    /// Runs in the transaction, after the migrations. Returns null to continue. Otherwise returns what the start must
    /// wait for, and the transaction is rolled back and retried.
    /// </summary>
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task<string?> AfterMigrationsAsync(StoreSession db) => Task.FromResult<string?>(null);

    /// <summary>Runs after the transaction was committed.</summary>
    Task CommittedAsync(StoreSession db) => Task.CompletedTask;
}
