using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>
/// Runs the background tasks from which unread messages, mentions and replies are counted, each on the oldest available
/// member that has rooms and knows the task.
/// </summary>
internal sealed class UnreadFeature(
    NodeState node,
    RoomJournal journal,
    JournalStore store,
    RoomKindFeature chat,
    RoomKindFeature conferences
) : NodeFeature
{
    private static readonly TimeSpan s_pollEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_cleanUpEvery = TimeSpan.FromSeconds(30);

    /// <summary>Few queries need this index, and each reads the newer events of only one room.</summary>
    private static readonly TimeSpan s_indexRepliesEvery = TimeSpan.FromSeconds(10);

    private bool HasRooms => chat.Plan is not null || conferences.Plan is not null;

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null)
            node.Capabilities.UnionWith([CapabilityOf(TaskNames.Mentions), CapabilityOf(TaskNames.Threads)]);
        if (HasRooms)
            node.Capabilities.Add(CapabilityOf(TaskNames.UnreadCounts));
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (HasRooms)
            context.Run(
                TaskOf(
                    TaskNames.UnreadCounts,
                    "Unread counts are not stored",
                    new UncountedWriter(journal.Store, WriteAsync)
                )
            );
        if (chat.Plan is null)
            return;
        context.Run(TaskOf(TaskNames.Mentions, "Mentions are not stored", new MentionWriter(journal, WriteAsync)));
        context.Run(TaskOf(TaskNames.Threads, "Replies are not indexed", new ReplyWriter(journal.Store, WriteAsync)));
        context.WhileServing.Start(DropOutdatedNamesAsync, context.Log);

        Task WriteAsync(StoreWork work) => store.DisposeWith(context.System).WriteAsync(work);
    }

    private static string CapabilityOf(string task) => $"actorcluster:{task}";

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

    private BackgroundTask TaskOf(string name, string consequence, IJournalFollower follower)
    {
        var cleanUps = new SweepPace(s_cleanUpEvery, node.Clock);
        return new(name, consequence, follower is ReplyWriter ? s_indexRepliesEvery : s_pollEvery, StepAsync)
        {
            ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, CapabilityOf(name))),
            IsPaused = () => journal.IsUnavailable(),
        };

        async Task<NextStep> StepAsync(CancellationToken stop)
        {
            var hasMore = await follower.StepAsync(stop).ConfigureAwait(false);
            if (cleanUps.IsDue)
                cleanUps.Record(await follower.CleanUpAsync(stop).ConfigureAwait(false));
            return NextStep.SoonIf(hasMore);
        }
    }
}
