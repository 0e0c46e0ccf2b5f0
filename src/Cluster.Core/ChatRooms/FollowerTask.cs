using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Membership;

namespace ActorCluster.ChatRooms;

/// <summary>The background task of an <see cref="IJournalFollower"/>, on the oldest member that knows it.</summary>
/// <param name="Name">The task's name.</param>
/// <param name="Consequence">What does not happen while it fails.</param>
/// <param name="Period">How often it looks for new events.</param>
internal sealed record FollowerTask(string Name, string Consequence, TimeSpan Period)
{
    private static readonly TimeSpan s_cleanUpEvery = TimeSpan.FromSeconds(30);

    /// <summary>The capability of the nodes that can run it.</summary>
    public string Capability => $"actorcluster:{Name}";

    public BackgroundTask Of(IJournalFollower follower, NodeState node, RoomJournal journal)
    {
        var cleanUps = new SweepPace(s_cleanUpEvery, node.Clock);
        return new(Name, Consequence, Period, StepAsync)
        {
            ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, Capability)),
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
