using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;

[assembly: Module<UnreadFeature>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// Runs the background tasks from which unread messages, mentions and replies are counted, each on the oldest available
/// member that has rooms and knows the task.
/// </summary>
internal sealed class UnreadFeature(
    NodeState node,
    RoomJournal journal,
    JournalStore store,
    ChatFeature chat,
    RoomKinds kinds
) : NodeFeature, IModule
{
    /// <summary>Records which messages do not count as unread.</summary>
    /// <value>One node</value>
    public const string UnreadCountsTask = "unread-counts";

    /// <summary>Indexes the replies to each message.</summary>
    /// <value>One node</value>
    public const string ThreadsTask = "threads";

    /// <summary>Finds and stores the mentions in new messages.</summary>
    /// <value>One node</value>
    public const string MentionsTask = "mentions";

    private static readonly TimeSpan s_pollEvery = TimeSpan.FromSeconds(1);
    private static readonly FollowerTask s_counts = new(UnreadCountsTask, "Unread counts are not stored", s_pollEvery);
    private static readonly FollowerTask s_mentions = new(MentionsTask, "Mentions are not stored", s_pollEvery);

    /// <summary>Few queries need this index, and each reads the newer events of only one room.</summary>
    private static readonly FollowerTask s_replies = new(
        ThreadsTask,
        "Replies are not indexed",
        TimeSpan.FromSeconds(10)
    );

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null)
            node.Capabilities.UnionWith([s_mentions.Capability, s_replies.Capability]);
        if (kinds.IsAnyEnabled)
            node.Capabilities.Add(s_counts.Capability);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (kinds.IsAnyEnabled)
            context.Run(s_counts.Of(new UncountedWriter(journal.Store, WriteAsync), node, journal));
        if (chat.Plan is null)
            return;
        context.Run(s_mentions.Of(new MentionWriter(journal, WriteAsync), node, journal));
        context.Run(s_replies.Of(new ReplyWriter(journal.Store, WriteAsync), node, journal));
        context.WhileServing.Start(DropOutdatedNamesAsync, context.Log);

        Task WriteAsync(StoreWork work) => store.DisposeWith(context.System).WriteAsync(work);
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
}
