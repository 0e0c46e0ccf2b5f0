using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Jobs;
using ActorCluster.Rooms;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.AI;

/// <summary>Follows the feed, and submits a job for each question. A model is too slow to be called here.</summary>
internal sealed partial class QuestionFinder(
    AkkaConfigurationBuilder akka,
    IChatRooms rooms,
    IJobs jobs,
    RoomsFeature tables,
    ILogger<QuestionFinder> log
) : IFeedHandler
{
    private readonly Dictionary<string, Assistant> _assistants = Assistant.AllOf(akka);

    public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        var (room, entry) = feedEvent;
        if (feedEvent.Conference is not null)
            return;
        if (entry.Act == RoomAct.Invite && _assistants.ContainsKey(entry.Whom))
            await rooms.JoinAsync(room, entry.Whom, cancel).ConfigureAwait(false);
        if (!MayBeQuestion(entry))
            return;
        foreach (var user in await AddresseesAsync(room, entry).ConfigureAwait(false))
        {
            if (!_assistants.TryGetValue(user, out var assistant))
                continue;
            if (assistant.MayAnswerIn(room))
                await jobs.SubmitAsync(
                        AnswerJob.Kind,
                        AnswerJob.InputOf(user, room, entry.Seq),
                        feedEvent.IdFor(user),
                        cancel
                    )
                    .ConfigureAwait(false);
            else
                PassedOver(log, user, entry.Seq);
        }
    }

    [LoggerMessage(
        2600,
        LogLevel.Debug,
        "Assistant {User} does not answer message {Seq}: its room is beyond AnswersPerMinute."
    )]
    private static partial void PassedOver(ILogger log, string user, long seq);

    /// <summary>Answers are streamed, so no two assistants answer each other, not even those of two applications.</summary>
    private bool MayBeQuestion(RoomEntry entry) =>
        entry is { Kind: RoomEntryKind.Said, IsOff: false, IsSystem: false, Stream: StreamState.None, Text.Length: > 0 }
        && !_assistants.ContainsKey(entry.User);

    private async Task<IReadOnlyList<string>> AddresseesAsync(string room, RoomEntry message) =>
        RoomName.KindOf(room) == RoomKind.Direct ? RoomName.UsersOf(room)
        : MentionParser.HasSign(message.Text)
            ? await tables.Journal.Mentions.UnreadByAsync(room, message.Seq).ConfigureAwait(false)
        : [];
}
