using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>Messages of many entities, from one node to another. Remoting costs the same for one message as for dozens of ours.</summary>
/// <param name="Number">Counts what entities send to that node, so that it notices a loss. It is 0 for requests, which are retried.</param>
/// <param name="Items">In their order.</param>
internal sealed record EntityBatch(long Number, IReadOnlyList<IWire> Items) : IWire, IDeadLetterSuppression
{
    /// <summary>Nodes send batches only while all members announce this.</summary>
    public const string Capability = "actorcluster:mail";
}

/// <summary>Asks through the shard region on which node an entity is. The entity answers without being recovered.</summary>
internal sealed record LocateEntity(string Key) : IEntityMessage;

/// <summary>The answer to it. Its sender is the inbox of that node.</summary>
internal sealed record EntityLocated(string Key) : IWire, IDeadLetterSuppression;

/// <summary>The entity sends this node nothing more, until it subscribes again.</summary>
internal sealed record SubscriptionEnded(string Key) : IWire, IDeadLetterSuppression;
