using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.AI;

/// <summary>
/// Handles the feed, the stream of all rooms' committed events. It submits an <see cref="AnswerJob"/> for each question
/// to an assistant. The model is too slow to be called from the feed itself.
/// </summary>
internal sealed partial class QuestionFinder(
    AkkaConfigurationBuilder akka,
    IChatRooms rooms,
    JobClient jobs,
    RoomsFeature tables,
    IChatHost host,
    UserLookup users,
    ILogger<QuestionFinder> log
) : IFeedHandler
{
    /// <summary>
    /// A later edit asks nothing, because the job that shows the message to be answered may be gone by then.
    /// </summary>
    private static readonly TimeSpan s_editableFor = TimeSpan.FromHours(1);

    private readonly Dictionary<string, Assistant> _assistants = Assistant.GetAll(akka);
    private readonly RoomJournal _journal = tables.Journal;

    public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        var (room, entry) = feedEvent;
        if (feedEvent.Conference is not null)
            return;
        if (entry.Act == RoomAct.Invite && await FindAsync(entry.Whom).ConfigureAwait(false) is not null)
            await AcceptAsync(room, entry.Whom, cancel).ConfigureAwait(false);
        if (await MessageOfAsync(feedEvent).ConfigureAwait(false) is not { } item || !MayBeQuestion(item.Event))
            return;
        if (
            MentionParser.HasAtSign(((SaidEvent)item.Event).Text)
            && !await AssistantNames.TryRefreshAsync(_assistants.Values, host, users).ConfigureAwait(false)
        )
            NamesUnknown(log);
        foreach (var user in await new Addressees(_journal).OfAsync(room, item).ConfigureAwait(false))
        {
            if (await FindAsync(user).ConfigureAwait(false) is { } assistant)
                await SubmitAsync(assistant, FeedEvent.Of(room, item), cancel).ConfigureAwait(false);
        }
    }

    [LoggerMessage(
        2600,
        LogLevel.Information,
        "Assistant {User} does not answer message {Seq}: its room has exceeded AnswersPerMinute.",
        EventName = "PassedOver"
    )]
    private static partial void RateLimited(ILogger log, string user, long seq);

    [LoggerMessage(
        2604,
        LogLevel.Information,
        "Assistant {User} does not answer message {Seq}: {Limit} questions of its author are waiting."
    )]
    private static partial void TooManyWaiting(ILogger log, string user, long seq, int limit);

    [LoggerMessage(
        2607,
        LogLevel.Information,
        "The user directory has not given an assistant's name. It answers to its id, and to the names known so far."
    )]
    private static partial void NamesUnknown(ILogger log);

    /// <summary>Also finds an assistant that only another node has, even if that node is joining or down.</summary>
    private async Task<Assistant?> FindAsync(string user)
    {
        if (_assistants.TryGetValue(user, out var assistant))
            return assistant;
        var capability = Assistant.CapabilityOf(user);
        var features = NodeModules.Of(akka);
        return
            features.State.Snapshot.Incarnations.Any(node =>
                node.State != IncarnationState.Down && node.Has(capability)
            ) || await features.Get<JobsFeature>().Offered.HasAsync(new(AnswerJob.Kind, user)).ConfigureAwait(false)
            ? new(user, new())
            : null;
    }

    /// <summary>A room whose node does not know the bot has only recorded the invitation.</summary>
    private async Task AcceptAsync(string room, string user, CancellationToken cancel)
    {
        if (
            await _journal.Lists.ListAsync(user, withHidden: true, only: room).ConfigureAwait(false)
            is [{ Entry.Since: 0 }]
        )
            await rooms.JoinAsync(room, user, cancel).ConfigureAwait(false);
    }

    /// <summary>Returns the message that an event posts, or to which it may add a mention.</summary>
    private async Task<RoomItem?> MessageOfAsync(FeedEvent feedEvent)
    {
        var (room, entry) = feedEvent;
        if (feedEvent.Source is SaidEvent posted)
            return new StoredEvent(posted, entry.At.ToUnixTimeMilliseconds(), default, null).ToItem(entry.Seq);
        if (
            entry is not { Kind: RoomEntryKind.Edited, Stream: StreamState.None }
            || !MentionParser.HasAtSign(entry.Text)
        )
            return null;
        var edited = await _journal.FindAsync(room, entry.Of).ConfigureAwait(false);
        return edited?.AtUnixMs > (entry.At - s_editableFor).ToUnixTimeMilliseconds() ? edited.ToItem(entry.Of) : null;
    }

    /// <summary>
    /// Returns whether a person has posted a message whole. Assistants always stream their answers, so excluding
    /// streamed messages keeps them from answering each other, even across applications.
    /// </summary>
    private bool MayBeQuestion(RoomEvent message) =>
        message
            is SaidEvent { User.Length: > 0, Stream: StreamState.None }
                and ({ Text.Length: > 0 } or { Files.Count: > 0 })
        && !_journal.Bots.Has(message.User);

    private async Task SubmitAsync(Assistant assistant, FeedEvent question, CancellationToken cancel)
    {
        var (room, message) = question;
        if (await _journal.Conversations.BlockedByAsync(assistant.User, message.User).ConfigureAwait(false) is [_, ..])
            return;
        var input = AnswerJob.FormatInput(assistant.User, room, message.Seq);
        var id = question.IdFor(assistant.User);
        if (message.IsEdited && await jobs.FindAsync(id, cancel).ConfigureAwait(false) is not null)
            return;
        if (!assistant.TryCountQuestion(room, message.User, message.At))
            RateLimited(log, assistant.User, message.Seq);
        else if (!await jobs.TrySubmitForAsync(message.User, assistant.Lane, input, id, cancel).ConfigureAwait(false))
            TooManyWaiting(log, assistant.User, message.Seq, JobQueue.PerOwnerMax);
    }
}
