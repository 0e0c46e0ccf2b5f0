using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Jobs;

namespace ActorCluster.AI;

/// <summary>
/// Lets the last question of a <see cref="Burst"/> answer for all of it. A job gives way only to one that exists, so a
/// race can cause a second answer, but never lose one.
/// </summary>
internal sealed class QuestionMerger(
    RoomJournal journal,
    IJobs jobs,
    Assistant assistant,
    string room,
    CancellationToken stop
)
{
    /// <summary>The result of a job that has left its question to a later one.</summary>
    public const string Merged = "Merged";

    private const int LookAheadMax = 200;

    /// <summary>Waits until the user pauses.</summary>
    /// <returns>The messages that continue the question; null if a later one has a job, which answers both.</returns>
    public async Task<List<RoomEntry>?> FollowUpsAsync(RoomEntry question)
    {
        var within = assistant.Options.MergeWithin;
        List<RoomEntry> burst = [question];
        for (var known = 0; within > TimeSpan.Zero && known < burst.Count && burst.Count < Burst.MessagesMax; )
        {
            known = burst.Count;

            // Another node's clock has dated the message, so the wait has limits of its own.
            var left = burst[^1].At + within - DateTimeOffset.UtcNow;
            await Task.Delay(TimeSpan.FromTicks(Math.Clamp(left.Ticks, 0, within.Ticks)), stop).ConfigureAwait(false);
            burst = Burst.From(question, await LaterAsync(question).ConfigureAwait(false), within);
        }

        foreach (var later in burst.Skip(1))
        {
            var job = await jobs.FindAsync(new FeedEvent(room, later).IdFor(assistant.User), stop)
                .ConfigureAwait(false);
            if (job is { State: JobState.Queued or JobState.Running or JobState.Done })
                return null;
        }

        // A message that names somebody else is not meant for the assistant.
        return [.. burst.Skip(1).TakeWhile(message => !MentionParser.HasAtSign(message.Text))];
    }

    private async Task<IEnumerable<RoomEntry>> LaterAsync(RoomEntry question)
    {
        var items = await Entities
            .CallFailedException.OfStoreAsync(() =>
                journal.MessagesAsync(room, question.Seq, long.MaxValue, LookAheadMax, newest: false)
            )
            .ConfigureAwait(false);
        return items.Select(RoomEntry.From);
    }
}
