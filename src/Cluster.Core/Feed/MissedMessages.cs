using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>Finds the users who have missed a message that was meant for them.</summary>
internal static class MissedMessages
{
    /// <summary>
    /// How long to wait after a message. It is longer than a user stays online after their last connection closes.
    /// </summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether an event is a chat message that is direct or may contain a mention.</summary>
    public static bool MayHaveRecipients(FeedEvent feedEvent) =>
        feedEvent is { Conference: null, Entry: { Kind: RoomEntryKind.Said, IsOff: false } message }
        && (RoomKey.KindOf(feedEvent.Room) == RoomKind.Direct || MentionParser.HasSign(message.Text));

    /// <summary>Returns the users that the message is meant for, and who are offline and have not read it.</summary>
    public static async Task<List<string>> FindRecipientsAsync(
        FeedEvent feedEvent,
        UserMentions mentions,
        IPresence presence,
        CancellationToken cancel
    )
    {
        var (room, message) = feedEvent;

        // Blocks are ignored in a direct conversation. Its message was written before any block, and stays unread.
        var unread =
            RoomKey.KindOf(room) == RoomKind.Direct
                ? mentions.UnreadByAsync(
                    room,
                    message.Seq,
                    [.. RoomKey.UsersOf(room).Where(user => user != message.User)]
                )
                : mentions.UnreadByAsync(room, message.Seq);
        var addressees = await unread.ConfigureAwait(false);
        return addressees.Count == 0
            ? addressees
            : [.. addressees.Except(await presence.OnlineAsync(addressees, cancel).ConfigureAwait(false))];
    }
}
