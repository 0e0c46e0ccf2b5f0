using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>Runs the <see cref="MentionWriter"/> on the oldest member that has chat rooms and can.</summary>
internal sealed class MentionsFeature(NodeState node, RoomJournal journal, JournalStore store, RoomKindFeature chat)
    : NodeFeature
{
    private const string Resolves = "actorcluster:mentions";
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_tidyEvery = TimeSpan.FromSeconds(30);

    private long _tidiedAt = node.Clock.GetTimestamp();

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null)
            node.Capabilities.Add(Resolves);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (chat.Plan is null)
            return;
        var writer = new MentionWriter(journal, work => store.EndingWith(context.System).WriteAsync(work));
        context.Run(
            new("mentions", "Mentions are not stored", s_lookEvery, stop => StepAsync(writer, stop))
            {
                IsHere = () => node.IsSelf(TaskPlacement.OldestWith(node, Resolves)),
                IsPaused = () => journal.IsAway(),
            }
        );
        context.WhileServing.Start(DropOutdatedNamesAsync, context.Log);
    }

    /// <summary>
    /// Every node caches names for the reads that it resolves itself, and they must go also while the database is unavailable.
    /// </summary>
    private async Task DropOutdatedNamesAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(Beat.Until(s_lookEvery), stop).ConfigureAwait(false);
            journal.Mentions.Resolver.DropOutdatedNames();
        }
    }

    private async Task<NextStep> StepAsync(MentionWriter writer, CancellationToken stop)
    {
        var hasMore = await writer.StepAsync(stop).ConfigureAwait(false);
        if (node.Clock.GetElapsedTime(_tidiedAt) >= s_tidyEvery)
        {
            await writer.TidyAsync(stop).ConfigureAwait(false);
            _tidiedAt = node.Clock.GetTimestamp();
        }

        return NextStep.SoonIf(hasMore);
    }
}
