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
        && (RoomKey.KindOf(happened.Room) == RoomKind.Direct || message.Text.Contains('@', StringComparison.Ordinal));

    public static async Task<List<string>> ByWhomAsync(FeedEvent sent, DisplayNames names, IPresence presence, CancellationToken cancel)
    {
        var (room, message) = sent;
        var members = await names.MembersAsync(room).ConfigureAwait(false);
        var unread = members.Where(member => member.ReadTo < message.Seq && member.User != message.User).Select(member => member.User);
        List<string> meant = RoomKey.KindOf(room) == RoomKind.Direct
            ? [.. unread]
            : [.. Mentions.In(message.Text, members.ConvertAll(member => (member.User, member.Name))).Intersect(unread)];
        return meant.Count == 0 ? meant : [.. meant.Except(await presence.OnlineAsync(meant, cancel).ConfigureAwait(false))];
    }
}
