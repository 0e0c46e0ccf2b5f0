using ActorCluster.Entities;

namespace ActorCluster.Feed;

/// <summary>
/// Receives the committed events of one kind of entity, at least once and in each entity's order. Add it with
/// <c>WithEntityFeedHandler</c>. An instance is created for each event, in its own scope and with constructor
/// injection.
/// </summary>
/// <typeparam name="TEvent">The base type of the kind's events.</typeparam>
public interface IEntityFeedHandler<TEvent>
    where TEvent : class
{
    /// <summary>
    /// Handles one event. If the call throws or times out, it is retried, and the entity's later events wait.
    /// </summary>
    /// <param name="entry">The event. Recognize a duplicate by <see cref="EntityEntry{TEvent}.IsAfter"/>.</param>
    /// <param name="cancel">
    /// Cancelled when the call times out, when an operator skips the event, or when the feed moves to another node.
    /// </param>
    Task HandleAsync(EntityEntry<TEvent> entry, CancellationToken cancel);

    /// <summary>
    /// Handles the deletion of an entity, and is retried like an event. The events that the handler has not received by
    /// then are gone.
    /// </summary>
    Task HandleDeletionAsync(string id, CancellationToken cancel);
}
