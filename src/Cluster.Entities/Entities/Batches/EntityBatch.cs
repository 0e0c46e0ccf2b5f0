using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// The messages of many entities, from one node to another. Akka.Remote's overhead for each message is so high that a
/// batch of dozens of items costs about as much as a single item.
/// </summary>
/// <param name="Number">
/// The sequence number of a batch of replies and events, counted separately for each recipient, which notices a lost
/// batch by a gap. It is 0 for a batch of requests, because lost requests are retried anyway.
/// </param>
/// <param name="Items">The messages, in order.</param>
internal sealed record EntityBatch(long Number, IReadOnlyList<IWire> Items) : IWire, IDeadLetterSuppression { }

/// <summary>
/// Asks, through the shard region, which node hosts an entity. The entity replies without waiting for its recovery.
/// </summary>
internal sealed record LocateEntity(string Key) : IEntityMessage;

/// <summary>The reply to <see cref="LocateEntity"/>. Its sender is the inbox actor of the hosting node.</summary>
internal sealed record EntityLocated(string Key) : IWire, IDeadLetterSuppression;

/// <summary>Notifies a node that the entity sends it no more events until it subscribes again.</summary>
internal sealed record SubscriptionEnded(string Key) : IWire, IDeadLetterSuppression;
