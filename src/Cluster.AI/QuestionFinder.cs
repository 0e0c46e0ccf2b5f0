using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Jobs;
using ActorCluster.Rooms;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.AI;

/// <summary>
/// Handles the feed, the stream of all rooms' committed events. It submits an <see cref="AnswerJob"/> for each question
/// to an assistant, and joins an assistant to each room to which it is invited. The model is too slow to be called from
/// the feed itself.
/// </summary>
internal sealed partial class QuestionFinder(
    AkkaConfigurationBuilder akka,
    IChatRooms rooms,
    IJobs jobs,
    RoomsFeature tables,
    ILogger<QuestionFinder> log
) : IFeedHandler
{
    private readonly Dictionary<string, Assistant> _assistants = Assistant.GetAll(akka);

    public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        var (room, entry) = feedEvent;
        if (feedEvent.Conference is not null)
            return;
        if (entry.Act == RoomAct.Invite && _assistants.ContainsKey(entry.Whom))
            await rooms.JoinAsync(room, entry.Whom, cancel).ConfigureAwait(false);
        if (!MayBeQuestion(entry))
            return;
        foreach (var user in await GetAddresseesAsync(room, entry).ConfigureAwait(false))
        {
            if (!_assistants.TryGetValue(user, out var assistant))
                continue;
            if (assistant.TryCountQuestion(room))
                await jobs.SubmitAsync(
                        AnswerJob.Kind,
                        AnswerJob.FormatInput(user, room, entry.Seq),
                        feedEvent.IdFor(user),
                        cancel
                    )
                    .ConfigureAwait(false);
            else
                RateLimited(log, user, entry.Seq);
        }
    }

    [LoggerMessage(
        2600,
        LogLevel.Debug,
        "Assistant {User} does not answer message {Seq}: its room has exceeded AnswersPerMinute.",
        EventName = "PassedOver"
    )]
    private static partial void RateLimited(ILogger log, string user, long seq);

    /// <summary>
    /// Returns whether an entry is a message that a user has posted whole, and that was not deleted (<c>IsOff</c>).
    /// Assistants always stream their answers, so excluding streamed messages keeps them from answering each other,
    /// even across applications.
    /// </summary>
    private bool MayBeQuestion(RoomEntry entry) =>
        entry is { Kind: RoomEntryKind.Said, IsOff: false, IsSystem: false, Stream: StreamState.None, Text.Length: > 0 }
        && !_assistants.ContainsKey(entry.User);

    /// <summary>
    /// Returns both users of a direct conversation, or otherwise the mentioned users who have not read the message yet.
    /// </summary>
    private async Task<IReadOnlyList<string>> GetAddresseesAsync(string room, RoomEntry message)
    {
        if (RoomName.KindOf(room) == RoomKind.Direct)
            return RoomName.UsersOf(room);
        if (!MentionParser.HasAtSign(message.Text))
            return [];
        return await tables.Journal.Mentions.UnreadByAsync(room, message.Seq).ConfigureAwait(false);
    }
}
