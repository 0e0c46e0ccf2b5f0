using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

namespace ActorCluster.Lifecycle;

/// <summary>
/// The first feature of each node. It manages the node's row in the membership table, and the settings that all nodes
/// share.
/// </summary>
internal abstract class MembershipFeature(NodeState node, KnownStore? known) : NodeFeature
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(50);

    private readonly DatabaseCheck _databaseCheck = new(node.Store, known);

    public override IEnumerable<Finding?> Warnings =>
        [
            Finding.Warning(Codes.DatabaseMoved, Node.Origin?.Warning),
            Finding.Warning(Codes.Configuration, Node.Membership?.Snapshot.Live.RejectionReason(hasMembers: true)),
            // Such a node has started after this one, because it does not know the rule.
            Finding.Warning(
                Codes.Configuration,
                Node.TooOldMember is { } name ? ReleaseLevel.DescribeTooOld(name) : null
            ),
        ];

    /// <summary>Whether the node has merged its settings with the cluster's.</summary>
    public bool HasSharedSettings { get; private set; }

    protected NodeState Node { get; } = node;

    /// <summary>
    /// Creates the agent of the node's incarnation, which is started after the stage <see cref="NodeFeature.Joining"/>.
    /// </summary>
    public abstract Task<MembershipAgent> CreateAsync(NodeContext context);

    public override IPreparationStep SchemaStep(NodeContext context) => _databaseCheck;

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        Node.Origin = _databaseCheck.Origin;
        return Task.CompletedTask;
    }

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        membership.StoreLostCommits += context.Log.CommitsPossiblyLost;

    public override async Task JoinedAsync(NodeContext context, MembershipAgent membership)
    {
        await ShareSettingsAsync(context, membership).ConfigureAwait(false);
        context.WhileAlive.Start(Node.Events.RunAsync, context.Log);
        if (Node.Origin is { } origin && origin.CurrentIdentity != origin.RecordedIdentity)
            Node.Events.Enqueue(db => origin.WriteAsync(db, Node.Store));
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        Node.Meters.ObserveCount(Metrics.NodeServing, () => Node.State == HostState.Serving ? 1 : 0);
        Node.Meters.ObserveCount(Metrics.MembersHeard, () => membership.Snapshot.Members.Count(membership.IsReachable));
    }

    public override async Task StoppedAsync()
    {
        await Node.AdminConnection.DisposeAsync().ConfigureAwait(false);
        Node.Meters.Dispose();
    }

    /// <summary>Adds this node's values to the shared settings, and waits until it has read the result.</summary>
    private async Task ShareSettingsAsync(NodeContext context, MembershipAgent membership)
    {
        var own = LiveOptions.FromConfiguration(Node.Options);
        var shared = membership.Snapshot.Live;
        while (
            !membership.Ended.IsCompleted
            && (WithOwn(shared) != shared || membership.Snapshot.Live.Version < shared.Version)
        )
        {
            try
            {
                shared = await Node
                    .AdminConnection.TransactAsync(db => new SettingTable(Node.Store, db).ChangeAsync(WithOwn))
                    .ConfigureAwait(false);
            }
            catch (StoreUnavailableException)
            {
                // The membership agent logs the outage, and this loop retries.
            }
            membership.Wake();
            await Task.Delay(RetryAfter, context.Stopping).ConfigureAwait(false);
        }
        foreach (var difference in membership.Snapshot.Live.DifferencesTo(own))
            context.Log.SettingDiffers(difference.Key, difference.Here, difference.Cluster);
        HasSharedSettings = true;

        LiveSettings WithOwn(LiveSettings settings) =>
            settings.WithJoinedNode(membership.Snapshot.Cluster, membership.Self.Name, own, IsAnnounced);

        bool IsAnnounced(string entry) =>
            membership.Snapshot.Incarnations.Any(other => other.State != IncarnationState.Down && other.Has(entry));
    }
}
