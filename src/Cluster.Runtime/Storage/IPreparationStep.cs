using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>Work in the transaction that migrates the database. All of it is repeated if the transaction is.</summary>
internal interface IPreparationStep
{
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task BeforeMigrationsAsync(StoreSession db) => Task.CompletedTask;

    /// <summary>Returns what the start has to wait for, which rolls the transaction back; null for nothing.</summary>
    /// <exception cref="ClusterStartException">The database cannot be used.</exception>
    Task<string?> AfterMigrationsAsync(StoreSession db) => Task.FromResult<string?>(null);

    Task CommittedAsync(StoreSession db) => Task.CompletedTask;
}
