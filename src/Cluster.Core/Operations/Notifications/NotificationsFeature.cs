using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Notifications;

[assembly: Module<NotificationsFeature>]

namespace ActorCluster.Notifications;

/// <summary>Starts the <see cref="Notifier"/> if notifications by mail or webhook are configured.</summary>
internal sealed class NotificationsFeature(NodeState node, ControllerRegistry controllers, ClusterOptions options)
    : NodeFeature,
        IModule
{
    private Notifier? _notifier;

    public static IReadOnlyList<(string Name, Type Type)> Sections => [("Notify", typeof(NotifyOptions))];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        [
            .. options.Notify.Validate(),
            .. options
                .Secrets.Intersect(CommaList.Split(options.Notify.Webhook.Secret))
                .Select(_ =>
                    "Cluster:Notify:Webhook:Secret is the cluster's secret, which the receiver must not know; "
                    + "give another one."
                ),
        ];

    public override IEnumerable<Finding?> Warnings => _notifier?.Warnings ?? [];

    public override void Configure(NodeContext context)
    {
        if (!options.Notify.IsOn)
            return;
        _notifier = new Notifier(options.Notify, node.AdminConnection, context.Tasks, TimeProvider.System);
        controllers.Add(Notifier.Name, null, _ => _notifier, alwaysFailsOver: true, mayOutliveTerm: true);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (_notifier is null)
            return;
        var file = Path.GetFullPath(Path.Combine(options.Data, node.Name, "outage"));
        var watch = new OutageWatch(node, _notifier, options.Notify, file, context.Log);
        context.WhileServing.Start(stop => watch.RunAsync(membership, IsOldestReachableHost, stop), context.Log);

        // The notifier is a controller (a cluster singleton), and none runs while the database is unavailable. So the
        // outage is reported by the oldest reachable node among those that can host the notifier. This node counts
        // even if the outage has begun before it could read who the hosts are.
        bool IsOldestReachableHost() =>
            membership
                .Snapshot.Members.FirstOrDefault(row =>
                    row.Id == membership.Self.Id
                    || (controllers.RowOf(Notifier.Name)?.Hosts.Contains(row.Id) == true && membership.IsReachable(row))
                )
                ?.Id == membership.Self.Id;
    }
}
