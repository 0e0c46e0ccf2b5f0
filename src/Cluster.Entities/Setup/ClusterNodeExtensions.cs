using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Hosting;

/// <summary>Makes an actor system a node of the cluster.</summary>
public static class ClusterNodeExtensions
{
    /// <summary>
    /// Lets ActorCluster run the cluster: discovery through the database, links encrypted with <c>Cluster:Secret</c>,
    /// downing and a journal. Call it first; actors that are added after it start when the node is a member.
    /// </summary>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="section">The settings, usually <c>Configuration.GetSection("Cluster")</c>.</param>
    /// <param name="defaults">Sets the application's default values, which the section can override.</param>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid. The message has one line for each error.
    /// </exception>
    /// <remarks>It sets only the <c>akka.*</c> keys that the application has not set itself.</remarks>
    public static AkkaConfigurationBuilder WithClusterNode(
        this AkkaConfigurationBuilder akka,
        IConfigurationSection section,
        Action<ClusterOptions>? defaults = null
    ) => AddNode(akka, section, defaults, complete: null);

    /// <summary>Binds and validates the settings, and adds the node with all its features.</summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="section">The settings.</param>
    /// <param name="defaults">Changes the options before the settings are bound.</param>
    /// <param name="complete">Changes the options after the settings are bound.</param>
    internal static AkkaConfigurationBuilder AddNode(
        AkkaConfigurationBuilder akka,
        IConfigurationSection section,
        Action<ClusterOptions>? defaults,
        Action<ClusterOptions>? complete
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(section);
        ClusterNode.ExpectNone(akka, nameof(WithClusterNode));

        var options = new ClusterOptions();
        defaults?.Invoke(options);
        var imported = NodeImport.Read(options, section);
        var importErrors = ClusterOptionsBinder.Bind(options, imported.Settings);
        var bindingErrors = ClusterOptionsBinder.Bind(options, section);
        if (imported.Hosts.Count > 0)
            options.Node.Name = imported.Settings["Cluster:Node:Name"]; // Use the imported host list's spelling.
        complete?.Invoke(options);
        var name = ReplicaName.Expand(options.Node.Name);
        options.Node.HasGeneratedName = name != options.Node.Name;
        options.Node.Name = name;
        if (options.Node.LinkHost.Length > 0)
            options.Node.Link = NodeLink.Format(options.Node.LinkHost, options.Node.LinkPort);

        // IsListed records that the node's client URL came from an imported host list, not from the Cluster section.
        options.Node.IsListed = imported.Settings.GetValueOrDefault("Cluster:Node:Clients") == options.Node.Clients;
        string[] errors =
        [
            .. imported.Mistakes,
            .. importErrors,
            .. bindingErrors,
            .. NodeImport.Validate(imported, options),
            .. ClusterOptionsValidator.Validate(options),
        ];
        if (errors.Length > 0)
            throw new ClusterStartException(string.Join('\n', errors));
        var state = new NodeState(options.ForRuntime(), ownsCluster: true);
        var knownStore = new KnownStore(options.Data, state.Store);
        var node = ClusterNode.Add(akka, state, section, controllers => new OwnClusterFeature(
            state,
            controllers,
            ClusterSecret.GetOrCreate(options.Secrets),
            knownStore
        ));
        AkkaConflicts.Resolve(akka);
        akka.AddHocon(AkkaDefaults.For(options), HoconAddMode.Append).AddSetup(node.Get<OwnClusterFeature>().Routes);
        NodeModules.Add(akka, node, new OptionsFeature(state, options, section.Path));
        node.Get<ImportFeature>().Imported = imported.Keys;
        return akka.WithActors(async (system, _) => await node.Stages.StartAsync(system).ConfigureAwait(false));
    }

    /// <summary>
    /// Adds ActorCluster's journal and snapshot store to an existing cluster. The default plugins stay as they are: an
    /// actor opts in with the ids of <see cref="Persistence.ClusterPersistence"/>. After <see cref="WithClusterNode"/>
    /// it does nothing.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid, or there is no SQLite or PostgreSQL database to use.
    /// </exception>
    public static AkkaConfigurationBuilder WithClusterPersistence(this AkkaConfigurationBuilder akka)
    {
        NodeModules.Of(akka);
        return akka;
    }

    /// <summary>
    /// Runs code that creates or migrates your own tables in the <see cref="ClusterDatabase"/>, at each start before
    /// the node joins. On PostgreSQL, nodes run it one at a time.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="setUp">
    /// Gets the services of a new scope. It is retried while the database is unavailable. Any other exception rejects
    /// the start, with its message.
    /// </param>
    /// <inheritdoc cref="WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithDatabaseSetup(
        this AkkaConfigurationBuilder akka,
        Func<IServiceProvider, CancellationToken, Task> setUp
    )
    {
        ArgumentNullException.ThrowIfNull(setUp);
        var node = NodeModules.Of(akka);
        node.State.Store.Postgres.HasApplicationPool = true;
        node.Add(new DatabaseSetupFeature(node.State.Store, setUp));
        return akka;
    }

    /// <summary>
    /// Configures the pool of <see cref="ClusterDatabase"/> on PostgreSQL, as with a search path, a size, enums or
    /// dynamic JSON. The node's own connections are not affected, and on SQLite the settings are not used.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="configure">
    /// Is called several times. The node then sets the host, the login and the initializer.
    /// </param>
    /// <exception cref="ArgumentException"><c>NoResetOnClose</c> is turned off.</exception>
    /// <inheritdoc cref="WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithDatabasePool(
        this AkkaConfigurationBuilder akka,
        Action<Npgsql.NpgsqlDataSourceBuilder> configure
    )
    {
        ArgumentNullException.ThrowIfNull(configure);
        var connections = NodeModules.Of(akka).State.Store.Postgres;
        connections.HasApplicationPool = true;
        connections.Application.Add(configure);
        return akka;
    }

    /// <summary>
    /// Says in which schema <see cref="ClusterDatabase"/> finds and creates your tables on PostgreSQL. Backups do not
    /// include them there. The role's own search path follows that schema, so extensions are found too.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="schema">The exact name, usually <c>public</c>. A missing schema is created.</param>
    /// <exception cref="ArgumentException">That is not the name of one schema.</exception>
    /// <inheritdoc cref="WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithTablesInSchema(this AkkaConfigurationBuilder akka, string schema)
    {
        ArgumentNullException.ThrowIfNull(schema);
        if (schema.Length is 0 or > 63 || !schema.All(letter => char.IsLetterOrDigit(letter) || letter is '_' or '-'))
            throw new ArgumentException("Name one schema, by 1 to 63 letters, digits, '_' and '-'.", nameof(schema));
        return UseSchema(akka, schema);
    }

    /// <summary>
    /// As <see cref="WithTablesInSchema"/>, with the cluster's schema, so that backups include your tables. Without
    /// either call, <see cref="ClusterDatabase.CreateConnection"/> has put them there too.
    /// </summary>
    /// <inheritdoc cref="WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithTablesInClusterSchema(this AkkaConfigurationBuilder akka) =>
        UseSchema(akka, null);

    private static AkkaConfigurationBuilder UseSchema(AkkaConfigurationBuilder akka, string? schema)
    {
        var connections = NodeModules.Of(akka).State.Store.Postgres;
        connections.HasApplicationPool = true;
        connections.Application.UseSchema(schema);
        return akka;
    }
}
