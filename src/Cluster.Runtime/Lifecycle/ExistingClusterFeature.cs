using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Standalone;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Membership in a cluster that the application runs. The node keeps a row in the membership table that mirrors its
/// state in Akka.Cluster, because controllers, jobs and media need one.
/// </summary>
internal sealed class ExistingClusterFeature(NodeState node) : MembershipFeature(node, known: null)
{
    /// <summary>Akka.Remote's default frame size, for which ActorCluster's messages are sized.</summary>
    private const int FrameBytesMin = 128_000;

    public override IEnumerable<Finding?> Warnings =>
        [Finding.Warning(Codes.Configuration, FrameSizeWarning()), .. base.Warnings];

    public override async Task<MembershipAgent> CreateAsync(NodeContext context)
    {
        var system = context.System;
        var cluster = Cluster.Get(system);
        if (cluster.DowningProvider is StoreDowningProvider)
        {
            var provided = await NodeSetup
                .Find(system)!
                .DowningProviderMembership.Task.WaitAsync(context.Stopping)
                .ConfigureAwait(false);
            if (provided.Database == Node.Origin!.CurrentIdentity)
                return provided.Membership;
        }

        var table = MembershipTable.Create(Node.Store, Node.Times);
        var self = Node.NewRow(cluster);
        var membership = new MembershipAgent(
            system,
            table,
            self,
            new ExistingClusterJoiner(cluster, table, self),
            DowningRules.Default,
            Node.Times,
            context.Log
        );
        Action<Address> ignore = static _ => { };
        system.ActorOf(
            Props.Create(() => new ConnectionFailureListener(membership.Suspect, ignore)),
            "actorcluster-crash-evidence"
        );
        return membership;
    }

    public override void Joining(NodeContext context, MembershipAgent membership)
    {
        base.Joining(context, membership);
        SameDatabase.Serve(context.System, membership.Table);
    }

    public override async Task JoinedAsync(NodeContext context, MembershipAgent membership)
    {
        var otherMember = await SameDatabase
            .FindMemberOnOtherDatabaseAsync(context.System, membership.Self)
            .WaitAsync(context.Stopping)
            .ConfigureAwait(false);
        if (otherMember is not null)
        {
            throw new ClusterStartException(
                ExitCodes.StoreMismatch,
                $"The member {otherMember} uses a database other than {StoreLocation.Describe(Node.Store)}. "
                    + "Give all nodes the same one with "
                    + "WithClusterStore; nodes on several machines need PostgreSQL."
            );
        }
        await base.JoinedAsync(context, membership).ConfigureAwait(false);
    }

    private string? FrameSizeWarning()
    {
        const string Key = "akka.remote.dot-netty.tcp.maximum-frame-size";
        return Node.System?.Settings.Config.GetByteSize(Key, null) is < FrameBytesMin and var bytes
            ? $"{Key} is {bytes} bytes, so Akka.Remote drops ActorCluster's larger messages. "
                + $"Give {FrameBytesMin}b or more."
            : null;
    }
}
