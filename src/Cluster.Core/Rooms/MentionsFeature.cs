using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>
/// Runs the <see cref="MentionWriter"/> as a background task, on the oldest available member that has chat rooms.
/// </summary>
internal sealed class MentionsFeature(NodeState node, RoomJournal journal, JournalStore store, RoomKindFeature chat)
    : NodeFeature
{
    private const string Capability = "actorcluster:mentions";
    private static readonly TimeSpan s_pollEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_cleanUpEvery = TimeSpan.FromSeconds(30);

    private long _cleanedUpAt = node.Clock.GetTimestamp();

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null)
            node.Capabilities.Add(Capability);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (chat.Plan is null)
            return;
        var writer = new MentionWriter(journal, work => store.DisposeWith(context.System).WriteAsync(work));
        context.Run(
            new("mentions", "Mentions are not stored", s_pollEvery, stop => StepAsync(writer, stop))
            {
                ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, Capability)),
                IsPaused = () => journal.IsUnavailable(),
            }
        );
        context.WhileServing.Start(DropOutdatedNamesAsync, context.Log);
    }

    /// <summary>
    /// Evicts expired member names from this node's cache. It is separate from the writer's task, because every node
    /// has such a cache, and because that task pauses while the database is unavailable.
    /// </summary>
    private async Task DropOutdatedNamesAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(TimerAlignment.UntilNextTick(s_pollEvery), stop).ConfigureAwait(false);
            journal.Mentions.Resolver.DropOutdatedNames();
        }
    }

    private async Task<NextStep> StepAsync(MentionWriter writer, CancellationToken stop)
    {
        var hasMore = await writer.StepAsync(stop).ConfigureAwait(false);
        if (node.Clock.GetElapsedTime(_cleanedUpAt) >= s_cleanUpEvery)
        {
            await writer.CleanUpAsync(stop).ConfigureAwait(false);
            _cleanedUpAt = node.Clock.GetTimestamp();
        }

        return NextStep.SoonIf(hasMore);
    }
}
