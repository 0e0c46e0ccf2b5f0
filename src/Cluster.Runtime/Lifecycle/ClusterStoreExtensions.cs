using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>
/// Configures ActorCluster's database and services, mainly for an application that runs its own Akka.NET cluster.
/// </summary>
public static class ClusterStoreExtensions
{
    /// <summary>
    /// Names the section with ActorCluster's settings, or only its database, in place of the host's section
    /// <c>Cluster</c>. If the settings name no database, the tables go into that of the application's SQL journal.
    /// </summary>
    /// <remarks>
    /// On SQLite, a long transaction of the application delays rooms and leases. Akka.Persistence.Sql holds one for
    /// about a second while it compiles its first query. A database that turns out to be unusable later in the start,
    /// as by a wrong password, is logged with the fix, and the node stops the application. A node is also rejected if
    /// it reaches a running node and has another database than that one, even a copy.
    /// </remarks>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>: after <c>WithClustering</c>, before <c>WithChatRooms</c> and the like.
    /// </param>
    /// <param name="section">
    /// The section <c>Cluster</c>, or just a section with the key <c>Sqlite</c> or <c>Postgres</c>.
    /// </param>
    /// <exception cref="InvalidOperationException">
    /// The actor system has no cluster, or the call comes too late.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid, or there is no usable database. The message has one line for each error.
    /// </exception>
    public static AkkaConfigurationBuilder WithClusterStore(
        this AkkaConfigurationBuilder akka,
        IConfigurationSection section
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(section);
        ClusterNode.ExpectNone(akka, nameof(WithClusterStore));
        var isStore = NamesADatabase(section);
        ExistingCluster.Attach(akka, isStore ? HostSettings.WithStore(akka, section) : section, isShared: isStore);
        return akka;
    }

    /// <summary>
    /// Gets the PostgreSQL password from a callback, as for the expiring tokens of cloud databases. It replaces
    /// <c>Password</c> and <c>Passfile</c> for all connections of the actor system and for scheduled backups. On SQLite
    /// it is never called.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>, before or after ActorCluster's other methods.</param>
    /// <param name="password">
    /// Returns a password that is valid now. It is called when a connection opens, unless it has returned one within
    /// the last 2 seconds, and is cancelled after 15 seconds. If it throws, the node logs the exception's message,
    /// treats the database as unavailable, and retries.
    /// </param>
    public static AkkaConfigurationBuilder WithStorePassword(
        this AkkaConfigurationBuilder akka,
        Func<CancellationToken, ValueTask<string>> password
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(password);
        var setup = new StorePasswordSetup(password);
        if (ClusterNode.Find(akka) is { } node)
            setup.ApplyTo(node.State.Store);
        return akka.AddSetup(setup);
    }

    /// <summary>
    /// Adds <see cref="IControllers"/> and <see cref="IDrains"/> to the services. <c>AddClusterServices</c> of
    /// ActorCluster.Entities already calls this method.
    /// </summary>
    public static IServiceCollection AddClusterRuntime(this IServiceCollection services)
    {
        ArgumentNullException.ThrowIfNull(services);
        if (services.Any(service => service.ServiceType == typeof(ClusterNode)))
            return services;
        return services
            .AddSingleton(provider => ClusterNode.GetOrAdd(provider.GetRequiredService<AkkaConfigurationBuilder>()))
            .AddSingleton(provider => provider.GetRequiredService<ClusterNode>().State)
            .AddSingleton(provider => provider.GetRequiredService<ClusterNode>().Controllers)
            .AddSingleton<IControllers, ControllerClient>()
            .AddSingleton<IDrains>(provider => new Drains(
                provider.GetRequiredService<NodeState>(),
                TimeProvider.System
            ));
    }

    private static bool NamesADatabase(IConfigurationSection section) =>
        section[nameof(StoreOptions.Sqlite)] is not null || SecretFiles.IsGiven(section, nameof(StoreOptions.Postgres));
}
