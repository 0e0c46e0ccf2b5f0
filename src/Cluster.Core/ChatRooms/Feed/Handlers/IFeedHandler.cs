namespace ActorCluster.Feed;

/// <summary>
/// Receives every committed event of all rooms and conferences, at least once and in each room's order. Add it with
/// <c>WithFeedHandler</c>. An instance is created for each event, in its own scope and with constructor injection.
/// </summary>
public interface IFeedHandler
{
    /// <summary>
    /// Handles one event. If the call throws or times out, it is retried with the same event, and the room's later
    /// events wait.
    /// </summary>
    /// <param name="feedEvent">The event. Use <see cref="FeedEvent.Id"/> to recognize a duplicate delivery.</param>
    /// <param name="cancel">
    /// Cancelled when the call times out, when an operator skips the event, or when the feed moves to another node.
    /// </param>
    Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel);
}
