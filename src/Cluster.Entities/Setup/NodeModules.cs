using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Sharding;
using ActorCluster.Upgrades;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Gives the node of an actor system its options and modules.</summary>
internal static class NodeModules
{
    /// <summary>Returns the node of an actor system, and adds the modules to it if it does not have them yet.</summary>
    /// <inheritdoc cref="ClusterNode.GetOrAdd" path="/exception" />
    public static ClusterNode Of(AkkaConfigurationBuilder akka)
    {
        ArgumentNullException.ThrowIfNull(akka);
        var node = ClusterNode.GetOrAdd(akka);
        if (node.Find<OptionsFeature>() is null)
            Add(akka, node, BindInExistingCluster(node));
        return node;
    }

    /// <summary>Starts a module's shard region with the node, on the members with a role or on all.</summary>
    public static AkkaConfigurationBuilder Enable<T>(AkkaConfigurationBuilder akka, string? role)
        where T : RegionFeature
    {
        Of(akka).Get<T>().Enable(string.IsNullOrWhiteSpace(role) ? null : role.Trim());
        return akka;
    }

    public static void Add(AkkaConfigurationBuilder akka, ClusterNode node, OptionsFeature settings)
    {
        var modules = node.Add(settings).Options.Modules;
        modules.AddTo(node, settings.Options);
        node.State.Capabilities.UnionWith(CommaList.Split(ReleaseLevel.AwaitedByPreviousRelease));
        if (!modules.HasCore)
            node.State.Capabilities.Add(NodeState.WithoutCore);
        akka.WithClusterJournal(node.Get<JournalFeature>().Store, asDefaults: node.State.OwnsCluster)
            .WithCustomSerializer("actorcluster", [typeof(IWire)], system => new WireSerializer(
                system,
                modules.WireTypes
            ));
    }

    /// <summary>Binds and validates the options for a node in the application's own Akka cluster.</summary>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid. The message has one line for each error.
    /// </exception>
    private static OptionsFeature BindInExistingCluster(ClusterNode node)
    {
        var options = new ClusterOptions();
        var section = node.SharesSettings ? HostSettings.KeysOf(options, node.Settings) : node.Settings;
        var bindingErrors = ClusterOptionsBinder.Bind(options, section);
        options.Node = node.State.Options.Node;
        options.Store = node.State.Options.Store;
        if (
            bindingErrors.AddRange(ClusterOptionsValidator.ValidateForExistingCluster(options)) is
            { IsEmpty: false } errors
        )
            throw new ClusterStartException(string.Join('\n', errors));
        return new OptionsFeature(node.State, options, node.Settings.Path);
    }
}
