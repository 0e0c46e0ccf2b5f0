using ActorCluster.Controllers;
using ActorCluster.Diagnosis;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;

namespace ActorCluster.Notifications;

/// <summary>Starts the <see cref="Notifier"/> if notifications by mail or webhook are configured.</summary>
internal sealed class NotificationsFeature(
    NodeState node,
    ControllerRegistry controllers,
    NotifyOptions options,
    string dataFolder
) : NodeFeature
{
    private Notifier? _notifier;

    public override IEnumerable<Finding?> Warnings => _notifier?.Warnings ?? [];

    public override void Configure(NodeContext context)
    {
        if (!options.IsOn)
            return;
        _notifier = new Notifier(options, node.AdminConnection, context.Tasks, TimeProvider.System);
        controllers.Add(Notifier.Name, null, _ => _notifier, alwaysFailsOver: true, mayOutliveTerm: true);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (_notifier is null)
            return;
        var file = Path.GetFullPath(Path.Combine(dataFolder, node.Name, "outage"));
        var watch = new OutageWatch(node, _notifier, options, file, context.Log);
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
