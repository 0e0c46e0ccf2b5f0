using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Finds the shard region of a key. All kinds of entity share one key space. Thread-safe once the node has started.
/// </summary>
internal sealed class EntityRegions
{
    private readonly List<(Predicate<string> Has, EntityRegion Region)> _regions = [];
    private volatile IActorRef? _inbox;

    /// <summary>
    /// The actor that receives the replies to this node's requests; null while the node is not a member.
    /// </summary>
    public IActorRef? Inbox
    {
        get => _inbox;
        set => _inbox = value;
    }

    /// <summary>
    /// Registers a region for the keys that match a predicate. Call it before the node starts. A later registration
    /// takes precedence.
    /// </summary>
    public EntityRegion Add(Predicate<string> ownsKey, EntityRegion region)
    {
        _regions.Insert(0, (ownsKey, region));
        return region;
    }

    public EntityRegion? Of(string key)
    {
        foreach (var (ownsKey, region) in _regions)
        {
            if (ownsKey(key))
                return region;
        }

        return null;
    }

    /// <summary>Returns the region and shard of a key; null if its calls are not batched between nodes.</summary>
    public (EntityRegion Region, string Shard)? ShardOf(string key) =>
        Of(key) is { ShardOf: { } shardOf, Actor: not null } region ? (region, shardOf(key)) : null;

    /// <summary>Sends a message through its region. The message may get lost.</summary>
    public void Tell(IEntityMessage message) => Tell(Of(message.Key), message);

    /// <inheritdoc cref="Tell(IEntityMessage)" />
    public void Tell(EntityRegion? region, object message)
    {
        if (Inbox is { } inbox)
            region?.Actor?.Tell(message, inbox);
    }
}
