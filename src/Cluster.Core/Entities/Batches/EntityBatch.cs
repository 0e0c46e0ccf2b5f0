using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// The messages of many entities, from one node to another. Akka.Remote's cost for each message is so high that a batch
/// of dozens costs about as much as one.
/// </summary>
/// <param name="Number">
/// Counts the batches that entities send to that node, so that the node notices a loss. It is 0 for a batch of
/// requests, because those are retried.
/// </param>
/// <param name="Items">The messages, in order.</param>
internal sealed record EntityBatch(long Number, IReadOnlyList<IWire> Items) : IWire, IDeadLetterSuppression
{
    /// <summary>Nodes send batches only while all members announce this capability. Its value never changes.</summary>
    public const string Capability = "actorcluster:mail";
}

/// <summary>
/// Asks, through the shard region, which node hosts an entity. The entity replies without waiting for its recovery.
/// </summary>
internal sealed record LocateEntity(string Key) : IEntityMessage;

/// <summary>The reply to <see cref="LocateEntity"/>. Its sender is the inbox actor of the hosting node.</summary>
internal sealed record EntityLocated(string Key) : IWire, IDeadLetterSuppression;

/// <summary>Notifies a node that the entity sends it no more events until it subscribes again.</summary>
internal sealed record SubscriptionEnded(string Key) : IWire, IDeadLetterSuppression;
