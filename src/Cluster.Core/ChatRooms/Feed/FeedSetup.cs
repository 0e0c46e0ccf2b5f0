using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Feed;

/// <summary>The registration of a feed handler, from the application's code or from the settings.</summary>
/// <param name="Name">The handler's name, which is the key of its cursor.</param>
/// <param name="Options">The handler's options, which <see cref="FeedFeature.Add"/> validates.</param>
/// <param name="Handle">
/// Calls the handler, given the services of the call's scope, an event and one of its recipients.
/// </param>
internal sealed record FeedSetup(
    string Name,
    FeedOptions Options,
    Func<IServiceProvider, FeedEvent, string, CancellationToken, Task>? Handle
)
{
    /// <summary>
    /// Returns the users for each of whom the handler is called. If null, the handler is called once, with an empty
    /// recipient.
    /// </summary>
    public Func<IServiceProvider, FeedEvent, CancellationToken, Task<List<string>>>? Recipients { get; init; }

    /// <summary>Returns whether the handler wants an event. If null, it gets all events.</summary>
    public Func<FeedEvent, bool>? Wants { get; init; }

    /// <summary>
    /// Whether a streamed message, whose text arrives in parts, is delivered only once it is complete. It is then
    /// delivered with its full text, in place of the event that ends its stream.
    /// </summary>
    public bool WaitsForStreams { get; init; }

    public bool NeedsPresence { get; init; }

    /// <summary>How old an event must be before it is delivered.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>
    /// Returns whether the handler should leave the node's time to the rooms for now. If null, it never does.
    /// </summary>
    public Func<bool>? GivesWay { get; init; }

    /// <summary>
    /// Returns whether the handler has nobody to notify. The events that were written until then are skipped without
    /// waiting for <see cref="Delay"/>.
    /// </summary>
    public Func<Task<bool>>? ReachesNobody { get; init; }

    /// <summary>The kind of notices that it sends; none for an ordinary handler.</summary>
    public PendingNotices Notices { get; init; }

    /// <summary>
    /// Replaces <see cref="Handle"/> for a handler of a kind of entity. Each entity then takes the place of a room
    /// throughout the feed.
    /// </summary>
    public EntityFeed? Entities { get; init; }
}

/// <summary>The part of a <see cref="FeedSetup"/> for the events of a kind of entity.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Handle">
/// Calls the handler, given the services of the call's scope, an entity's key and an event.
/// </param>
internal sealed record EntityFeed(
    EntityKind Kind,
    Func<IServiceProvider, string, JsonItem, CancellationToken, Task> Handle
);
