using ActorCluster.Lifecycle;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Runs the application's code that creates its own tables, after the node's migrations.</summary>
internal sealed class DatabaseSetupFeature(StoreAddress store, Func<IServiceProvider, CancellationToken, Task> setUp)
    : NodeFeature
{
    public override Task BeforeJoiningAsync(NodeContext context) =>
        StorePreparation.RetryAsync(store, db => RunAsync(db, context), context.ReportDatabaseWait, context.Stopping);

    private async Task<string?> RunAsync(StoreSession db, NodeContext context)
    {
        // The lock ends with the session. SQLite's only lock would block the application's connection too.
        const string TryLock = "SELECT pg_try_advisory_lock(hashtext('actorcluster setup'))";
        if (store.IsPostgres && await db.ScalarAsync(TryLock).ConfigureAwait(false) is false)
            return "another node is setting up the application's tables";
        try
        {
            await using var scope = context.Services.CreateAsyncScope();
            await setUp(scope.ServiceProvider, context.Stopping).ConfigureAwait(false);
        }
        catch (Exception cause) when (!context.Stopping.IsCancellationRequested)
        {
            var driver = StoreErrors.DriverErrorIn(cause);
            var reason = StoreErrors.Describe(driver ?? cause).ReplaceLineEndings(" ");
            return driver is not null && StoreErrors.IsOutage(driver)
                ? $"the application's tables cannot be set up yet: {reason}"
                : throw new ClusterStartException($"The code of WithDatabaseSetup has failed: {reason}.", cause);
        }

        if (store.IsPostgres)
            await store.Postgres.ReloadApplicationTypesAsync().ConfigureAwait(false);
        return null;
    }
}
