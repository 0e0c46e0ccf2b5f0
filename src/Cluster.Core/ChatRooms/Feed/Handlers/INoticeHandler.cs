using ActorCluster.ChatRooms;

namespace ActorCluster.Feed;

/// <summary>
/// Is called when a message is still unread after <see cref="InboxOptions.NoticeDelay"/>, whether or not its recipient
/// is online. Add it with <c>WithNoticeHandler</c>. It runs like an <see cref="IFeedHandler"/>: at least once, and again
/// after a failure.
/// </summary>
/// <remarks>
/// Bots and invited users get no notice. Neither does a user who has blocked the author, or has hidden the conversation
/// since. A mention that an edit adds after the delay causes none. The handler's <c>feed.lag</c> includes the delay.
/// Handlers of missed messages ignore the members' choices of notices.
/// </remarks>
public interface INoticeHandler
{
    /// <summary>Notifies one user of the unread messages in one room.</summary>
    /// <param name="notice">The user, the room and the message.</param>
    /// <param name="cancel">Cancelled when the call times out or is skipped, or when the feed moves.</param>
    Task HandleAsync(UnreadNotice notice, CancellationToken cancel);
}

/// <summary>A notice of an unread message, which also stands for those that have followed it so far.</summary>
/// <param name="User">The member to notify.</param>
/// <param name="Room">The room's entry in that user's list, with its title and the current counts.</param>
/// <param name="Message">The first message of the burst.</param>
public sealed record UnreadNotice(string User, OwnRoom Room, RoomEntry Message)
{
    /// <summary>An id that is the same in every delivery of this notice.</summary>
    public Guid Id => new FeedEvent(Room.Room, Message).IdFor($"{User}\nnotice");
}
