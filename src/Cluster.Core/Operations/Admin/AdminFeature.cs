using System.Collections.Immutable;
using System.Security.Cryptography;
using ActorCluster.Admin;
using ActorCluster.Conferences;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

[assembly: Module<AdminFeature>]

namespace ActorCluster.Admin;

/// <summary>
/// Provides the operators' services, the table for shared keys, and the secret that signs the tokens of clients and
/// operators.
/// </summary>
/// <remarks>Without <c>Cluster:Secret</c>, the nodes share a random secret through the database.</remarks>
internal sealed class AdminFeature(NodeState node, ClusterOptions options) : NodeFeature, IPreparationStep, IModule
{
    /// <summary>
    /// The table for the keys of ASP.NET Core Data Protection, if the application stores them in the cluster.
    /// </summary>
    public const string KeyTable = "ac_key";

    public static IReadOnlyList<Migration> Tables { get; } = [new("secret", 1, store => [
                // The column "one" restricts the table to a single row.
                $"CREATE TABLE IF NOT EXISTS {store.Table(SecretTable)}"
                    + "(one INTEGER PRIMARY KEY CHECK (one = 1), secret TEXT NOT NULL)",
            ]), new("keys", 1, store => [$"CREATE TABLE IF NOT EXISTS {store.Table(KeyTable)}(number BIGINT PRIMARY KEY, data TEXT NOT NULL)"])];

    private const string SecretTable = "ac_secret";

    private string _sharedSecret = "";

    /// <summary>
    /// The cluster's secrets. The first one signs new tokens. If <c>Cluster:Secret</c> is not configured, the array is
    /// empty until the shared secret has been read from the database.
    /// </summary>
    public ImmutableArray<string> Secrets { get; private set; } = options.Secrets;

    public static void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<IGatewayNode, GatewayNode>()
            .AddSingleton(provider => new GuestLinks(
                () => provider.GetRequiredService<IGatewayNode>().Secrets,
                provider.GetService<TimeProvider>() ?? TimeProvider.System
            ))
            .AddSingleton<AdminSources>()
            .AddSingleton<AdminActions>()
            .AddSingleton<Audit>()
            .AddSingleton<IChatHistory, HistoryClient>()
            .AddSingleton<IRoomTransfers, TransferClient>()
            .AddSingleton<UserDataClient>()
            .AddSingleton<IUserData>(provider => provider.GetRequiredService<UserDataClient>())
            .TryAddSingleton<IOperator, Operator>();

    public override IPreparationStep? SchemaStep(NodeContext context) => Secrets.IsEmpty ? this : null;

    async Task<string?> IPreparationStep.AfterMigrationsAsync(StoreSession db)
    {
        var table = node.Store.Table(SecretTable);
        await db.RunAsync(
                $"INSERT INTO {table}(one, secret) VALUES(1, @secret) ON CONFLICT DO NOTHING",
                ("secret", RandomNumberGenerator.GetHexString(64))
            )
            .ConfigureAwait(false);
        _sharedSecret = (string)(await db.ScalarAsync($"SELECT secret FROM {table}").ConfigureAwait(false))!;
        return null;
    }

    Task IPreparationStep.CommittedAsync(StoreSession db)
    {
        Secrets = [_sharedSecret];
        return Task.CompletedTask;
    }
}
