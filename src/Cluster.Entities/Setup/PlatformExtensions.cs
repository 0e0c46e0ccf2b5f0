using ActorCluster.Diagnosis;
using ActorCluster.Storage;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorCluster.Hosting;

/// <summary>Adapts a node to Aspire, Kubernetes and similar platforms. See docs/kubernetes.md.</summary>
public static class PlatformExtensions
{
    internal const string Name = "actorcluster";

    /// <summary>
    /// Works like <see cref="ClusterNodeExtensions.WithClusterNode"/> with the section <c>Cluster</c>, but with two
    /// different defaults: each process gets a unique node name, and the database is the PostgreSQL or SQLite
    /// connection string <c>actorcluster</c>.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="configuration">The application's whole configuration.</param>
    /// <param name="defaults">Sets values that the configuration may replace.</param>
    /// <exception cref="ClusterStartException">Settings are invalid.</exception>
    public static AkkaConfigurationBuilder WithClusterReplica(
        this AkkaConfigurationBuilder akka,
        IConfiguration configuration,
        Action<ClusterOptions>? defaults = null
    )
    {
        ArgumentNullException.ThrowIfNull(configuration);
        if (configuration is IConfigurationSection part)
            throw new ArgumentException(
                $"Pass the whole configuration, not its section {part.Path}.",
                nameof(configuration)
            );
        var section = configuration.GetSection("Cluster");
        var hasStore = section
            .GetSection("Store")
            .GetChildren()
            .Any(setting => !string.IsNullOrWhiteSpace(setting.Value));
        return ClusterNodeExtensions.AddNode(akka, section, SetDefaults, SetDatabase);

        void SetDefaults(ClusterOptions options)
        {
            options.Node.Name = ReplicaName.DefaultPattern;
            defaults?.Invoke(options);
        }

        void SetDatabase(ClusterOptions options)
        {
            if (hasStore)
                return;
            if (configuration.GetConnectionString(Name)?.Trim() is { Length: > 0 } connection)
                options.Store = StoreLocation.IsPostgresConnectionString(connection)
                    ? new() { Postgres = connection }
                    : new() { Sqlite = connection };
            else if (options.Store.IsEmpty)
                throw new ClusterStartException(
                    $"There is no database. Set ConnectionStrings:{Name}, for example to "
                        + "'Data Source=/var/lib/chat/chat.db', or Cluster:Store:Postgres."
                );
        }
    }

    /// <summary>
    /// Adds the check <c>actorcluster</c> with the tag <c>ready</c>. It is unhealthy, with the reason, while clients
    /// must not be sent to this node, and degraded while the node is draining.
    /// </summary>
    public static IHealthChecksBuilder AddClusterNode(this IHealthChecksBuilder checks)
    {
        ArgumentNullException.ThrowIfNull(checks);
        checks.Services.AddClusterServices();
        return checks.Add(
            new HealthCheckRegistration(
                Name,
                services => new NodeCheck(services.GetRequiredService<NodeReport>()),
                null,
                ["ready"]
            )
        );
    }

    private sealed class NodeCheck(NodeReport node) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context,
            CancellationToken cancellationToken = default
        ) =>
            Task.FromResult(
                node.Health switch
                {
                    (false, var reason) => new HealthCheckResult(context.Registration.FailureStatus, reason),
                    _ when node.IsDraining => HealthCheckResult.Degraded("the node is draining"),
                    var (_, reason) => HealthCheckResult.Healthy(reason),
                }
            );
    }
}
