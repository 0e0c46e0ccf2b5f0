using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>Finds the users who have missed a message that was meant for them.</summary>
internal sealed class MissedMessages(DisplayNames names, IPresence presence, Func<IMissedMessageHandler> handlerOf) : IFeedHandler
{
    /// <summary>Longer than a user counts as online after their last connection has closed.</summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    public static bool MayConcernSomebody(FeedEvent happened) =>
        happened is { Conference: null, Entry: { Kind: RoomEntryKind.Said, IsOff: false } message }
        && (RoomKey.KindOf(happened.Room) == RoomKind.Direct || message.Text.Contains('@', StringComparison.Ordinal));

    public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        var (room, message) = feedEvent;
        var unread = await names.YetToReadAsync(room, message.Seq).ConfigureAwait(false);
        var meant = RoomKey.KindOf(room) == RoomKind.Direct ? unread.Select(member => member.User) : Mentions.In(message.Text, unread);
        if (meant.Where(user => user != message.User).ToList() is not { Count: > 0 } users) return;
        var online = await presence.OnlineAsync(users, cancel).ConfigureAwait(false);
        foreach (var user in users.Except(online))
            await handlerOf().HandleAsync(new MissedMessage(user, room, message), cancel).ConfigureAwait(false);
    }
}
