using ActorCluster.Background;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.UserData;

namespace ActorCluster.Gateway;

/// <summary>Runs the background tasks of <c>AddClusterAccounts</c>.</summary>
internal sealed class AccountsFeature(
    NodeState node,
    ChangedAccounts changes,
    SignInWatch watch,
    AccountDeletions deletions,
    AccountEventTable events
) : NodeFeature
{
    private const string Capability = "actorcluster:accounts";
    private const string StayOpen = "Connections stay open after their sign-in has ended";

    public override void Configure(NodeContext context) => node.Capabilities.Add(Capability);

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        context.Run(new(TaskNames.AccountChanges, StayOpen, TimeSpan.FromMilliseconds(250), changes.AnnounceAsync));
        context.Run(new(TaskNames.SignIns, StayOpen, TimeSpan.FromMilliseconds(500), watch.PollAsync));
        context.Run(new(TaskNames.SignInSweep, StayOpen, TimeSpan.FromSeconds(10), watch.SweepAsync));
        BackgroundTask[] onOneNode =
        [
            new(
                TaskNames.DeletedAccounts,
                "Deleted users are not erased",
                TimeSpan.FromSeconds(1),
                deletions.ContinueAsync
            ),
            new(TaskNames.AccountEvents, "Old sign-outs are not removed", TimeSpan.FromMinutes(10), TrimAsync),
        ];
        foreach (var task in onOneNode)
            context.Run(task with { ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, Capability)) });
    }

    private async Task<NextStep> TrimAsync(CancellationToken stop)
    {
        await events.TrimAsync().ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }
}
