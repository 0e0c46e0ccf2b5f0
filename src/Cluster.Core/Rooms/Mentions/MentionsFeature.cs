using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Runs the <see cref="MentionWriter"/> on the oldest member that has chat rooms and can.</summary>
internal sealed class MentionsFeature(NodeState node, RoomJournal journal, JournalStore store, RoomKindFeature chat) : NodeFeature
{
    private const string Resolves = "actorcluster:mentions";
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_tidyEvery = TimeSpan.FromSeconds(30);

    private long _tidiedAt = node.Clock.GetTimestamp();

    private bool IsChosen => node.Snapshot.Members.FirstOrDefault(member => member.Has(Resolves))?.Name == node.Name;

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null) node.Capabilities.Add(Resolves);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (chat.Plan is null) return;
        var writer = new MentionWriter(journal, work => store.EndingWith(context.System).WriteAsync(work));
        context.WhileServing.Start(stop => RunAsync(writer, stop), context.Log);
    }

    private async Task RunAsync(MentionWriter writer, CancellationToken stop)
    {
        for (var pause = s_lookEvery; ;)
        {
            await Task.Delay(pause == s_lookEvery ? Beat.Until(pause) : pause, stop).ConfigureAwait(false);
            pause = s_lookEvery;
            journal.Mentions.Resolver.DropOutdatedNames();
            try
            {
                // The node must be able to stop while the database does not answer.
                if (!journal.IsAway() && IsChosen) pause = await StepAsync(writer, stop).WaitAsync(stop).ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is StoreUnavailableException || StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails. The next step starts from what is stored.
            }
        }
    }

    /// <summary>Returns the pause before the next step.</summary>
    private async Task<TimeSpan> StepAsync(MentionWriter writer, CancellationToken stop)
    {
        var began = Stopwatch.GetTimestamp();
        var hasMore = await writer.StepAsync(stop).ConfigureAwait(false);
        if (node.Clock.GetElapsedTime(_tidiedAt) >= s_tidyEvery)
        {
            _tidiedAt = node.Clock.GetTimestamp();
            await writer.TidyAsync(stop).ConfigureAwait(false);
        }

        // Half of one core at most, so that messages come first.
        var took = Stopwatch.GetElapsedTime(began);
        return hasMore && took < s_lookEvery ? took : s_lookEvery;
    }
}
