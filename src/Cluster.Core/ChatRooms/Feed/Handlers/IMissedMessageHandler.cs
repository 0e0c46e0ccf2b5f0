using ActorCluster.ChatRooms;

namespace ActorCluster.Feed;

/// <summary>
/// Is called when a user was mentioned or sent a direct message while offline, so that you can send a push notification
/// or an email. Add it with <c>WithMissedMessageHandler</c>. It runs like an <see cref="IFeedHandler"/>: at least once,
/// and again after a failure.
/// </summary>
public interface IMissedMessageHandler
{
    /// <summary>
    /// Handles one message for one user, who is offline and has not read the message five seconds after it was sent.
    /// </summary>
    /// <param name="missed">The message and the user.</param>
    /// <param name="cancel">
    /// Cancelled when the call times out, when an operator skips the event, or when the feed moves to another node.
    /// </param>
    Task HandleAsync(MissedMessage missed, CancellationToken cancel);
}

/// <summary>A message that a user has missed.</summary>
/// <param name="User">The user to notify, who is a member of the room.</param>
/// <param name="Room">
/// The room, in the form that <see cref="IChatRooms"/> accepts. Unless it is a direct conversation, the message
/// mentions the user.
/// </param>
/// <param name="Message">The message.</param>
public sealed record MissedMessage(string User, string Room, RoomEntry Message)
{
    /// <summary>An id that is the same in every delivery of this message for this user.</summary>
    public Guid Id => new FeedEvent(Room, Message).IdFor(User);
}
