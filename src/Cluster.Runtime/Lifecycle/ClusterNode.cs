using System.Runtime.CompilerServices;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Lifecycle;

/// <summary>
/// The ActorCluster node of one actor system: its state, and the list of its features (see <see cref="NodeFeature"/>).
/// A .NET host runs the node only once. To rejoin the cluster, the application builds another host.
/// </summary>
internal sealed class ClusterNode
{
    private static readonly ConditionalWeakTable<AkkaConfigurationBuilder, ClusterNode> s_nodes = [];

    private readonly List<NodeFeature> _features;

    private ClusterNode(
        NodeState state,
        IConfigurationSection settings,
        Func<ControllerRegistry, MembershipFeature> createMembership
    )
    {
        State = state;
        Settings = settings;
        Controllers = new ControllerRegistry(settings, state.Store.IsPostgres);
        Membership = createMembership(Controllers);
        _features = [Membership, new ControllersFeature(state, Controllers)];
        Stages = new NodeStages(state, Membership, _features, Migrations);
    }

    public NodeState State { get; }

    /// <summary>The section that the options came from.</summary>
    public IConfigurationSection Settings { get; }

    /// <summary>
    /// Whether <see cref="Settings"/> is the host's section <c>Cluster</c>, which the application has not named. It may
    /// then also have keys of the application's own.
    /// </summary>
    public bool SharesSettings { get; set; }

    public ControllerRegistry Controllers { get; }

    public MembershipFeature Membership { get; }

    public NodeStages Stages { get; }

    /// <summary>The migrations of all tables, in the order in which they are applied.</summary>
    public List<Migration> Migrations { get; } = [.. DatabaseCheck.Schema];

    /// <summary>
    /// Returns the node of an actor system. If the application runs its own cluster and has no node yet, one is added.
    /// </summary>
    /// <exception cref="InvalidOperationException">The actor system has no cluster.</exception>
    /// <exception cref="ClusterStartException">There is no database that the node can use.</exception>
    public static ClusterNode GetOrAdd(AkkaConfigurationBuilder akka) =>
        Find(akka) ?? ExistingCluster.Attach(akka, HostSettings.Of(akka), isShared: true);

    public static ClusterNode? Find(AkkaConfigurationBuilder akka) =>
        s_nodes.TryGetValue(akka, out var node) ? node : null;

    /// <summary>
    /// Adds a node to an actor system. The caller decides when to start its <see cref="NodeStages"/>.
    /// </summary>
    public static ClusterNode Add(
        AkkaConfigurationBuilder akka,
        NodeState state,
        IConfigurationSection settings,
        Func<ControllerRegistry, MembershipFeature> createMembership
    )
    {
        PackageVersions.Verify();
        var node = new ClusterNode(state, settings, createMembership);
        s_nodes.Add(akka, node);
        akka.Setups.OfType<StorePasswordSetup>().LastOrDefault()?.ApplyTo(state.Store);
        akka.AddSetup(new NodeSetup(state));
        return node;
    }

    /// <summary>Rejects a call that would give an actor system a second node.</summary>
    /// <exception cref="InvalidOperationException">The actor system already has a node.</exception>
    public static void ExpectNone(AkkaConfigurationBuilder akka, string call)
    {
        if (Find(akka) is null)
            return;
        throw new InvalidOperationException(
            $"{call} is called too late. Call either WithClusterNode or WithClusterStore, once, before WithChatRooms, "
                + "WithController and the like."
        );
    }

    /// <summary>Adds a feature. Call it before the actor system starts.</summary>
    public T Add<T>(T feature)
        where T : NodeFeature
    {
        _features.Add(feature);
        return feature;
    }

    public T? Find<T>()
        where T : NodeFeature => _features.OfType<T>().FirstOrDefault();

    public T Get<T>()
        where T : NodeFeature => _features.OfType<T>().First();
}
