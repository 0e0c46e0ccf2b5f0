using ActorCluster.Background;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.WebPush;

/// <summary>Runs the background tasks of Web Push on one node.</summary>
internal sealed class PushFeature(NodeState node, PushStore store) : NodeFeature
{
    private const string Capability = "actorcluster:push";

    public override void Configure(NodeContext context) => node.Capabilities.Add(Capability);

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        store.Writer = JournalStore.Of(context.System);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var sender = context.Services.GetRequiredService<PushSender>();
        BackgroundTask[] tasks =
        [
            new(TaskNames.Push, "Closed pages are not notified", TimeSpan.FromSeconds(1), sender.StepAsync),
            new(TaskNames.PushDevices, "Expired push subscriptions stay", TimeSpan.FromHours(1), TrimAsync)
            {
                FirstAfter = TimeSpan.FromMinutes(1),
                Clock = node.Clock,
            },
        ];
        foreach (var task in tasks)
            context.Run(task with { ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, Capability)) });
    }

    private async Task<NextStep> TrimAsync(CancellationToken stop)
    {
        await store.TrimAsync(stop).ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }
}
