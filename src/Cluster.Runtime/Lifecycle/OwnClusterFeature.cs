using ActorCluster.Controllers;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Lifecycle;

/// <summary>Membership with <c>WithClusterNode</c>: discovery through the database, encrypted links and downing.</summary>
internal sealed class OwnClusterFeature : MembershipFeature
{
    public const string SeedNodes = "akka.cluster.seed-nodes";

    private readonly ControllerRegistry _controllers;
    private readonly ClusterSecret _secret;

    public OwnClusterFeature(NodeState node, ControllerRegistry controllers, ClusterSecret secret, KnownStore known)
        : base(node, known)
    {
        _controllers = controllers;
        _secret = secret;
        Ways = new LinkWays(
            secret,
            () => node.Membership is { Joined.IsCompleted: true } membership ? membership.Snapshot.Incarnations : [],
            address => node.Membership?.Suspect(address)
        );
    }

    public LinkWays Ways { get; }

    /// <summary>How the node judges a network partition, once the actor system runs.</summary>
    public DowningRules Rules { get; private set; } = DowningRules.Default;

    /// <summary>Null before the node looks for the others.</summary>
    public Witnesses? Witnesses { get; private set; }

    /// <summary>Null before the node looks for the others, and where it uses no relayed connections.</summary>
    public Detours? Detours { get; private set; }

    public override IEnumerable<string?> Warnings => [.. OfSettings(), .. Detours?.Warnings ?? [], .. base.Warnings];

    private DowningOptions Downing => Node.Options.Downing;

    public override void Configure(NodeContext context)
    {
        var config = context.System.Settings.Config;
        if (config.GetStringList(SeedNodes).Count > 0)
            throw new ClusterStartException(
                $"{SeedNodes} is set, which can form a second cluster. Remove it: nodes find each other through the database."
            );
        if (Ways.Transport is null || config.GetStringList("akka.remote.enabled-transports").Count > 1)
        {
            throw new ClusterStartException(
                "akka.remote names a transport of its own, which would not ask for Cluster:Secret. Remove transport-class and enabled-transports."
            );
        }
    }

    public override Task<MembershipAgent> CreateAsync(NodeContext context)
    {
        var system = context.System;
        var cluster = Cluster.Get(system);
        Witnesses = new Witnesses(Downing.WitnessList, context.Log);
        system.RegisterOnTermination(Witnesses.Dispose);
        Rules = DowningRules.Of(Downing, context.Services.GetService<ISplitBrainResolver>()) with
        {
            WitnessesSeen = Witnesses.SeenWithin,
            IsSpared = Downing.Strict
                ? incarnation => incarnation.Id == _controllers.NodeControllerIncarnationId
                : null,
        };

        var table = MembershipTable.At(Node.Store, Node.Times);
        var self = Node.NewRow(cluster);
        var original = Node.Origin!.HasMoved
            ? new OriginalClusterWait(address => Ways.Transport!.Dialler.ReachesAsync(Address.Parse(address)))
            : null;
        var joining = new OwnClusterJoiner(
            system,
            cluster,
            table,
            self,
            Rules.Shared(Downing),
            _secret.Fingerprints,
            Node.Options,
            Task.WhenAll(context.WarmUps),
            original
        );
        return Task.FromResult(
            new MembershipAgent(system, table, self, joining, Rules, Node.Times, context.Log)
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
            membership.Wake(); // The asker waits for this node's next heartbeat.
            return membership.Table.ReadAsync();
        });
        if (Downing.Strict)
            return;
        Detours = new Detours(membership, Ways, Ways.Transport!, Downing.Heartbeat, Node.Events.Tell, context.Log);
        context.WhileAlive.Start(Detours.RunAsync, context.Log);
    }

    private IEnumerable<string> OfSettings()
    {
        if (Node is not { Membership: { } membership, System: { } system })
            return [];
        var members = membership.Snapshot.Members.UnionBy([membership.Self], member => member.Id).ToList();
        return
        [
            .. SettingsChecks.OfAkka(system.Settings.Config, members.Count),
            .. SettingsChecks.OfDowning(Downing, Rules.Resolver, members),
        ];
    }
}
