using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Jobs;

namespace ActorCluster.AI;

/// <summary>
/// Reads the messages that lead up to a question, as far as its author and the assistant may both read them.
/// </summary>
internal sealed class QuestionContext(
    IChatRooms rooms,
    IJobs jobs,
    Assistant assistant,
    string room,
    CancellationToken stop
)
{
    private const int PageMax = 100;
    private const int DeletedMax = 500;
    private const int PagesMax = 100;
    private const int AttemptsMax = 40;

    private static readonly TimeSpan s_retryAfter = TimeSpan.FromMilliseconds(250);

    private int Count => assistant.Options.ContextMessages;

    /// <summary>Returns a question; null if it was deleted, or one of the two cannot read it.</summary>
    public async Task<RoomEntry?> FindAsync(long seq) =>
        await FindAsync(seq, assistant.User).ConfigureAwait(false) is { IsOff: false, IsSystem: false } question
            ? await FindAsync(seq, question.User).ConfigureAwait(false)
            : null;

    /// <summary>
    /// Returns whether a question exists and its answer is open. For a tool, the question must also be unchanged. It
    /// waits through an outage.
    /// </summary>
    public async Task<bool> IsWantedAsync(RoomEntry question, long answer, bool forTool, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                return await FindAsync(question.Seq).ConfigureAwait(false) is { } current
                    && (!forTool || current.Text == question.Text)
                    && await FindAsync(answer, assistant.User).ConfigureAwait(false) is { Stream: StreamState.Open };
            }
            catch (ChatRoomException failure) when (failure.IsTransient)
            {
                await Task.Delay(s_retryAfter, cancel).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns the messages, oldest first. The last one is the question.</summary>
    public async Task<List<RoomEntry>> ReadAsync(RoomEntry question)
    {
        var ofAssistant = await ReadAsync(question, assistant.User).ConfigureAwait(false);
        var ofAuthor = await ReadAsync(question, question.User).ConfigureAwait(false);
        var shared = ofAuthor.IntersectBy(ofAssistant.Select(message => message.Seq), message => message.Seq);
        return [.. shared.Where(message => message.Seq < question.Seq).OrderBy(message => message.Seq), question];
    }

    /// <summary>
    /// Returns the jobs of the earlier questions among some messages whose answers are not among them. The model
    /// must not take these up again, or it would repeat their tools.
    /// </summary>
    public async Task<Dictionary<long, JobState>> AnsweredElsewhereAsync(List<RoomEntry> messages, RoomEntry question)
    {
        Dictionary<long, JobState> found = [];
        foreach (var earlier in messages.Where(message => message.Seq < question.Seq && MayBeQuestion(message)))
        {
            if (messages.Exists(message => assistant.Answers(earlier, message)))
                continue;
            if (await JobOfAsync(earlier).ConfigureAwait(false) is { } job && !IsMerged(earlier, job))
                found[earlier.Seq] = job.State;
        }
        return found;

        // The job of an earlier part of this question may not have ended yet.
        bool IsMerged(RoomEntry earlier, Job job) =>
            job.HasEnded
                ? job.Result == QuestionMerger.Merged
                : Burst.From(earlier, messages, assistant.Options.MergeWithin).Contains(question);
    }

    private Task<Job?> JobOfAsync(RoomEntry message) =>
        jobs.FindAsync(new FeedEvent(room, message).IdFor(assistant.User), stop);

    private bool MayBeQuestion(RoomEntry message) =>
        message.User != assistant.User
        && (RoomName.KindOf(room) == RoomKind.Direct || message.Of > 0 || MentionParser.HasAtSign(message.Text));

    private async Task<List<RoomEntry>> ReadAsync(RoomEntry question, string reader)
    {
        List<RoomEntry> messages = [];
        if (
            question.Answers > 0
            && question.Answers < question.Seq
            && await FindAsync(question.Answers, reader).ConfigureAwait(false) is { } answered
        )
            messages.Add(answered);

        // A client may reply to a reply. The thread is then a chain, which is followed back.
        for (var link = question; link is { Of: > 0 } && link.Of < link.Seq && messages.Count <= Count; )
        {
            messages.AddRange(await RepliesBeforeAsync(link, reader).ConfigureAwait(false));
            link = await FindAsync(link.Of, reader).ConfigureAwait(false);
            if (link is not null)
                messages.Add(link);
        }

        // A thread that begins with a question continues from the context of that question.
        if (
            messages is [.., var root]
            && (
                messages.Exists(message =>
                    assistant.Answers(root, message)
                    || (message.Stream != StreamState.None && message.Answers == root.Seq)
                ) || await JobOfAsync(root).ConfigureAwait(false) is not null
            )
        )
        {
            var firstReply = messages.Where(message => message.Of == root.Seq).Append(question).Min(reply => reply.Seq);
            messages.AddRange(await NewestBeforeAsync(root.Seq, reader).ConfigureAwait(false));
            messages.AddRange(await FollowUpsAsync(root, firstReply, reader).ConfigureAwait(false));
        }

        if (question.Of == 0 || RoomName.KindOf(room) == RoomKind.Direct)
            messages.AddRange(await NewestBeforeAsync(question.Seq, reader).ConfigureAwait(false));
        return messages;
    }

    /// <summary>The further parts of a merged question are in the room, and not in its thread.</summary>
    private async Task<IEnumerable<RoomEntry>> FollowUpsAsync(RoomEntry question, long before, string reader)
    {
        var within = assistant.Options.MergeWithin;
        var newest = within > TimeSpan.Zero ? await NewestBeforeAsync(before, reader).ConfigureAwait(false) : [];
        return Burst.From(question, newest.OrderBy(message => message.Seq), within).Skip(1);
    }

    /// <summary>Deleted messages do not count against the limit.</summary>
    private async Task<List<RoomEntry>> NewestBeforeAsync(long before, string reader)
    {
        List<RoomEntry> found = [];
        while (found.Count(message => !message.IsOff) < Count && found.Count < Count + DeletedMax)
        {
            var page = await rooms.MessagesAsync(room, before, Count, reader, stop).ConfigureAwait(false);
            found.AddRange(page);
            if (page.Count < Count)
                break;
            before = page[0].Seq;
        }
        return found;
    }

    private async Task<List<RoomEntry>> RepliesBeforeAsync(RoomEntry reply, string reader)
    {
        List<RoomEntry> found = [];
        var query = new SearchQuery
        {
            Room = room,
            ReplyTo = reply.Of,
            Before = reply.Seq,
            Limit = Math.Min(Count, PageMax),
        };
        for (var pages = 0; pages < PagesMax && query.Before > 0 && found.Count < Count; pages++)
        {
            var page = await SearchAsync(reader, query).ConfigureAwait(false);
            found.AddRange(page.Messages.Select(hit => hit.Entry));
            query = query with { Before = page.Before };
        }
        return found;
    }

    /// <summary>A node runs only a few searches at a time, and rejects further ones.</summary>
    private async Task<SearchResult> SearchAsync(string reader, SearchQuery query)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await rooms.FindMessagesAsync(reader, query, stop).ConfigureAwait(false);
            }
            catch (ChatRoomException busy) when (busy.IsTransient && attempt < AttemptsMax)
            {
                await Task.Delay(s_retryAfter, stop).ConfigureAwait(false);
            }
        }
    }

    private async Task<RoomEntry?> FindAsync(long seq, string reader) =>
        (await rooms.MessagesAsync(room, seq + 1, 1, reader, stop).ConfigureAwait(false)).FirstOrDefault(message =>
            message.Seq == seq
        );
}
