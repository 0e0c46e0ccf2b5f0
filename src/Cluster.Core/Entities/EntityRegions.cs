using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Finds the shard region of a key. All kinds share one space of keys. Thread-safe once the node has started.</summary>
internal sealed class EntityRegions
{
    private readonly List<(Predicate<string> Has, EntityRegion Region)> _regions = [];
    private volatile IActorRef? _inbox;

    /// <summary>Gets the answers to what this node sends; null while the node is no member.</summary>
    public IActorRef? Inbox
    {
        get => _inbox;
        set => _inbox = value;
    }

    /// <summary>Call it before the node starts. A region that is added later is asked first.</summary>
    public EntityRegion Add(Predicate<string> has, EntityRegion region)
    {
        _regions.Insert(0, (has, region));
        return region;
    }

    public EntityRegion? Of(string key)
    {
        foreach (var (has, region) in _regions)
        {
            if (has(key))
                return region;
        }

        return null;
    }

    /// <summary>Null for a key whose calls are not batched between nodes.</summary>
    public (EntityRegion Region, string Shard)? ShardOf(string key) =>
        Of(key) is { ShardOf: { } shardOf, Actor: not null } region ? (region, shardOf(key)) : null;

    /// <summary>Sends a message through its region. It may get lost.</summary>
    public void Tell(IEntityMessage message) => Tell(Of(message.Key), message);

    /// <inheritdoc cref="Tell(IEntityMessage)" />
    public void Tell(EntityRegion? region, object message)
    {
        if (Inbox is { } inbox)
            region?.Actor?.Tell(message, inbox);
    }
}
