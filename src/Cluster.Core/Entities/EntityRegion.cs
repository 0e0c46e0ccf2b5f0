using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>A shard region, as this node's callers reach it. Thread-safe.</summary>
/// <param name="enabledBy">The call inside <c>AddAkka</c> that starts it.</param>
internal sealed class EntityRegion(string enabledBy)
{
    private volatile Started? _started;
    private volatile bool _isAbsent;

    /// <summary>The region or its proxy; null until it has started, and if this node lacks it.</summary>
    public IActorRef? Actor => _started?.Actor;

    /// <summary>This node has started without it.</summary>
    public bool IsAbsent => _isAbsent;

    /// <summary>The region of a node that leaves stops before the node does.</summary>
    public bool IsRunning => _started is { Ended.IsCompleted: false };

    /// <summary>The shard of a key; null if calls always go through the region, and so are not batched between nodes.</summary>
    public Func<string, string>? ShardOf { get; init; }

    /// <summary>What messages call the entity of a key.</summary>
    public Func<string, string> Describe { get; init; } = static key => key;

    /// <summary>Says so if no member can host its entities; else null.</summary>
    public Func<string?> WithoutHosts { get; set; } = static () => null;

    public HostException NotHosted() =>
        new(HostFailure.NotHosted, $"This server does not host that. Call {enabledBy} inside AddAkka.");

    /// <summary>The region was started, or started again; null if this node lacks it.</summary>
    public void Connect(IActorRef? region)
    {
        _started = region is null ? null : new Started(region, region.WatchAsync());
        _isAbsent = region is null;
    }

    private sealed record Started(IActorRef Actor, Task Ended);
}
