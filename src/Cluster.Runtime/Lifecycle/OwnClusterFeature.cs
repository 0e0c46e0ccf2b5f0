using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Membership in a cluster that ActorCluster runs (<c>WithClusterNode</c>), with discovery through the database,
/// encrypted links and downing.
/// </summary>
internal sealed class OwnClusterFeature : MembershipFeature
{
    public const string SeedNodes = "akka.cluster.seed-nodes";

    /// <summary>The key that is set if the application's seed nodes were kept from Akka.NET.</summary>
    public const string HadSeedNodes = "actorcluster.had-seed-nodes";

    private readonly ControllerRegistry _controllers;
    private readonly ClusterSecret _secret;

    public OwnClusterFeature(NodeState node, ControllerRegistry controllers, ClusterSecret secret, KnownStore known)
        : base(node, known)
    {
        _controllers = controllers;
        _secret = secret;
        Routes = new LinkRoutes(
            secret,
            () => node.Membership is { Joined.IsCompleted: true } membership ? membership.Snapshot.Incarnations : [],
            address => node.Membership?.Suspect(address)
        );
    }

    public LinkRoutes Routes { get; }

    /// <summary>
    /// The rules by which the node resolves a network partition. They are the defaults until the node begins to join.
    /// </summary>
    public DowningRules Rules { get; private set; } = DowningRules.Default;

    /// <summary>Probes the configured witnesses; null before the node begins to join.</summary>
    public Witnesses? Witnesses { get; private set; }

    /// <summary>
    /// Relays broken links; null before the node begins to join, and if <see cref="DowningOptions.Strict"/> is set.
    /// </summary>
    public RelayedLinks? RelayedLinks { get; private set; }

    public override IEnumerable<Finding?> Warnings =>
        [
            .. Finding.Warnings(Codes.Configuration, CheckSettings()),
            .. Finding.Warnings(Codes.LinkRelayed, RelayedLinks?.Warnings ?? []),
            .. base.Warnings,
        ];

    private DowningOptions Downing => Node.Options.Downing;

    public override void Configure(NodeContext context)
    {
        var config = context.System.Settings.Config;
        if (config.HasPath(HadSeedNodes) || config.GetStringList(SeedNodes).Count > 0)
            throw new ClusterStartException(
                $"{SeedNodes} is set, which can form a second cluster. "
                    + "Remove it: nodes find each other through the database."
            );
        if (SettingsChecks.MistakesIn(config).ToList() is [_, ..] mistakes)
            throw new ClusterStartException(string.Join('\n', mistakes));
        if (Routes.Transport is null || config.GetStringList("akka.remote.enabled-transports").Count > 1)
        {
            throw new ClusterStartException(
                "akka.remote names a transport of its own, which would accept nodes that do not know Cluster:Secret. "
                    + "Remove transport-class and enabled-transports."
            );
        }
    }

    public override Task<MembershipAgent> CreateAsync(NodeContext context)
    {
        var system = context.System;
        var cluster = Cluster.Get(system);
        Witnesses = new Witnesses(Downing.WitnessList, context.Log);
        system.RegisterOnTermination(Witnesses.Dispose);
        Rules = DowningRules.Create(Downing, context.Services.GetService<ISplitBrainResolver>()) with
        {
            WitnessesSeen = Witnesses.SeenWithin,
            IsSpared = Downing.Strict
                ? incarnation => incarnation.Id == _controllers.NodeControllerIncarnationId
                : null,
        };

        var table = MembershipTable.Create(Node.Store, Node.Times);
        var self = Node.NewRow(cluster);
        var originalClusterWait = Node.Origin!.HasMoved
            ? new OriginalClusterWait(address => Routes.Transport!.Dialler.CanReachAsync(Address.Parse(address)))
            : null;
        var joiner = new OwnClusterJoiner(
            system,
            cluster,
            table,
            self,
            Rules.ToSharedSettings(Downing),
            _secret.Fingerprints,
            Node.Options,
            Task.WhenAll(context.WarmUps),
            originalClusterWait
        );
        return Task.FromResult(
            new MembershipAgent(system, table, self, joiner, Rules, Node.Times, context.Log)
            {
                AdmitsOnlyRegistered = true,
            }
        );
    }

    public override void Joining(NodeContext context, MembershipAgent membership)
    {
        base.Joining(context, membership);
        context.System.ActorOf(
            Props.Create(() => new ConnectionFailureListener(membership.Suspect, membership.QuarantinedBy)),
            "crash-evidence"
        );
        context.System.ActorOf(Props.Create<RemovalEcho>(), "removal-echo");
        DatabaseCopyCheck.Serve(context.System, () =>
        {
            membership.Wake(); // The joining node waits for this node's next database heartbeat.
            return membership.Table.ReadAsync();
        });
        if (Downing.Strict)
            return;
        RelayedLinks = new RelayedLinks(
            membership,
            Routes,
            Routes.Transport!,
            Downing.Heartbeat,
            Node.Events.Report,
            context.Log
        );
        context.WhileAlive.Start(RelayedLinks.RunAsync, context.Log);
    }

    private IEnumerable<string?> CheckSettings()
    {
        if (Node is not { Membership: { } membership, System: { } system })
            return [];
        var members = membership.Snapshot.Members.UnionBy([membership.Self], member => member.Id).ToList();
        return
        [
            .. SettingsChecks.CheckAkka(system.Settings.Config, members.Count),
            .. SettingsChecks.CheckDowning(Downing, Rules.Resolver, members),
            SettingsChecks.CheckLink(membership.Self, members),
        ];
    }
}
