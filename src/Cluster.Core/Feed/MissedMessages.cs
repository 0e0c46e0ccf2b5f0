using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>Finds the users who have missed a message that was meant for them.</summary>
internal static class MissedMessages
{
    /// <summary>Longer than a user counts as online after their last connection has closed.</summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    public static bool MayConcernSomebody(FeedEvent happened) =>
        happened is { Conference: null, Entry: { Kind: RoomEntryKind.Said, IsOff: false } message }
        && (RoomKey.KindOf(happened.Room) == RoomKind.Direct || MentionParser.HasSign(message.Text));

    public static async Task<List<string>> ByWhomAsync(
        FeedEvent sent,
        UserMentions mentions,
        IPresence presence,
        CancellationToken cancel
    )
    {
        var (room, message) = sent;

        // A conversation's message was written before any block, and stays unread, so a block does not concern it.
        var unread =
            RoomKey.KindOf(room) == RoomKind.Direct
                ? mentions.UnreadByAsync(
                    room,
                    message.Seq,
                    [.. RoomKey.PeopleOf(room).Where(user => user != message.User)]
                )
                : mentions.UnreadByAsync(room, message.Seq);
        var meant = await unread.ConfigureAwait(false);
        return meant.Count == 0
            ? meant
            : [.. meant.Except(await presence.OnlineAsync(meant, cancel).ConfigureAwait(false))];
    }
}
