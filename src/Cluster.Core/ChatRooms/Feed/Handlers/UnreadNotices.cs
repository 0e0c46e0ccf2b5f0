using System.Collections.Concurrent;
using ActorCluster.ChatRooms;

namespace ActorCluster.Feed;

/// <summary>Decides whom one handler notifies of a message that has become due. Thread-safe.</summary>
/// <remarks>
/// What a notice has covered is kept only in memory, so a message writes no row for any recipient. Forgetting it, as
/// in a failover, costs one more notice for a burst, and never loses one.
/// </remarks>
internal sealed class UnreadNotices(RoomJournal journal, bool withReplies)
{
    private const int RememberedMax = 100_000;

    private readonly ConcurrentDictionary<(string Room, string User), Burst> _bursts = [];

    /// <summary>Returns whether an event is a message in a chat room that has something to read.</summary>
    public static bool IsMessage(FeedEvent feedEvent) =>
        feedEvent is { Conference: null, Entry: { Kind: RoomEntryKind.Said, IsOff: false } message }
        && message is not { Stream: StreamState.Interrupted or StreamState.Stopped, Text: "" };

    public static bool MayMention(RoomEntry message, bool withReplies) =>
        MentionParser.HasAtSign(message.Text) || (withReplies && message.Of > 0);

    /// <summary>Returns the people to notify, among all members or <paramref name="only"/> one.</summary>
    public async Task<List<string>> FindRecipientsAsync(FeedEvent feedEvent, string? only = null)
    {
        var (room, message) = feedEvent;
        var mentioned = MayMention(message, withReplies)
            ? await journal.Mentions.UnreadByAsync(room, message.Seq, withReplies).ConfigureAwait(false)
            : [];
        var members = await journal.Choices.WantingAsync(room, message, mentioned, only).ConfigureAwait(false);
        return
        [
            .. from member in members
            where !journal.Bots.Has(member.User)
            where !_bursts.GetValueOrDefault((room, member.User)).Covers(message, member.Read)
            select member.User,
        ];
    }

    /// <summary>Checks a recipient again, since the calls for others may have taken long, and notifies them.</summary>
    public async Task NotifyAsync(FeedEvent feedEvent, string user, Func<UnreadNotice, Task> handle)
    {
        var (room, message) = feedEvent;
        if (await FindRecipientsAsync(feedEvent, user).ConfigureAwait(false) is [])
            return;
        // A conversation that the user has hidden since is not listed.
        var listed = await journal.Lists.ListAsync(user, only: room).ConfigureAwait(false);
        if (await journal.Unread.WithCountsAsync(user, listed).ConfigureAwait(false) is not [{ Unread: > 0 } entry])
            return;

        await handle(new(user, entry, message)).ConfigureAwait(false);
        if (_bursts.Count >= RememberedMax)
            _bursts.Clear();
        _bursts[(room, user)] = new(EndOf(message), entry.Head, entry.At);
    }

    private static long EndOf(RoomEntry message) => Math.Max(message.Seq, message.EndSeq);

    /// <summary>The events that a notice stands for, until the user reads the first of them.</summary>
    /// <remarks>The time tells them from the events that get the same numbers after a restore.</remarks>
    private readonly record struct Burst(long First, long Last, DateTimeOffset LastAt)
    {
        public bool Covers(RoomEntry message, long read) =>
            read < First && EndOf(message) <= Last && message.At <= LastAt;
    }
}
