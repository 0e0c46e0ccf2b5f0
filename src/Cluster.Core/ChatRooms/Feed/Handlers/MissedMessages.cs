using ActorCluster.ChatRooms;
using ActorCluster.Presence;

namespace ActorCluster.Feed;

/// <summary>Finds the users who have missed a message that was meant for them.</summary>
internal static class MissedMessages
{
    /// <summary>
    /// How long after a message its recipients are checked. A user stays online for a few seconds after their last
    /// connection closes. This delay is longer, so that a user who had just disconnected counts as offline.
    /// </summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether an event is a chat message that is direct or may contain a mention.</summary>
    public static bool MayHaveRecipients(FeedEvent feedEvent, bool withReplies) =>
        UnreadNotices.IsMessage(feedEvent)
        && (
            RoomKey.KindOf(feedEvent.Room) == RoomKind.Direct || UnreadNotices.MayMention(feedEvent.Entry, withReplies)
        );

    /// <summary>
    /// Returns the people that the message is meant for, who are offline, have not read it, and want notices.
    /// </summary>
    public static async Task<List<string>> FindRecipientsAsync(
        FeedEvent feedEvent,
        RoomJournal journal,
        IPresence presence,
        bool withReplies,
        CancellationToken cancel
    )
    {
        var (room, message) = feedEvent;

        // In a direct conversation, it is not checked whether the recipient has blocked the author. A blocked user
        // cannot write there, so the message predates any block, and still counts as unread.
        var unread =
            RoomKey.KindOf(room) == RoomKind.Direct
                ? journal.Mentions.UnreadByAsync(
                    room,
                    message.Seq,
                    message.EndSeq,
                    [.. RoomKey.UsersOf(room).Where(user => user != message.User)]
                )
                : journal.Mentions.UnreadByAsync(room, message.Seq, withReplies);
        var addressees = await unread.ConfigureAwait(false);
        addressees.RemoveAll(journal.Bots.Has);
        if (addressees.Count == 0)
            return addressees;
        var silent = await journal.Choices.SilentAsync(room, addressees, message.At).ConfigureAwait(false);
        var online = await presence.OnlineAsync(addressees, cancel).ConfigureAwait(false);
        return [.. addressees.Except(silent).Except(online)];
    }
}
