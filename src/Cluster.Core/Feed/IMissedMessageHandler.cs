using ActorCluster.ChatRooms;

namespace ActorCluster.Feed;

/// <summary>
/// Is told when a user was mentioned or written to while offline, for your push notifications or mails. Add it with
/// <c>WithMissedMessageHandler</c>. It runs like an <see cref="IFeedHandler"/>: at least once, and again after a failure.
/// </summary>
public interface IMissedMessageHandler
{
    /// <summary>Handles one message for one user, who five seconds after it was sent is offline and has not read it.</summary>
    /// <param name="missed">The message and the user.</param>
    /// <param name="cancel">Cancelled when the time limit has passed, or when the feed moves to another node.</param>
    Task HandleAsync(MissedMessage missed, CancellationToken cancel);
}

/// <summary>A message that a user has missed.</summary>
/// <param name="User">The user to notify, who is a member of the room.</param>
/// <param name="Room">The room, as <see cref="IChatRooms"/> takes it. Unless it is a direct conversation, the message mentions the user.</param>
/// <param name="Message">The message.</param>
public sealed record MissedMessage(string User, string Room, RoomEntry Message)
{
    /// <summary>The same in every delivery of this message for this user.</summary>
    public Guid Id => new FeedEvent(Room, Message).IdFor(User);
}
