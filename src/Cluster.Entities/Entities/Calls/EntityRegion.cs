using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>This node's handle to a shard region or its proxy, through which calls are sent. Thread-safe.</summary>
/// <param name="enabledBy">The method that enables the region inside <c>AddAkka</c>, for error messages.</param>
internal sealed class EntityRegion(string enabledBy)
{
    private volatile Started? _started;
    private volatile bool _isAbsent;

    /// <summary>The region or its proxy; null until it has started, and if this node lacks it.</summary>
    public IActorRef? Actor => _started?.Actor;

    /// <summary>Whether this node has started without the region.</summary>
    public bool IsAbsent => _isAbsent;

    /// <summary>
    /// Whether the region's actor is alive. When a node leaves, its region stops before the node does.
    /// </summary>
    public bool IsRunning => _started is { Ended.IsCompleted: false };

    /// <summary>
    /// The function that returns the shard of a key. The property is null for a region whose calls always go through
    /// Akka's shard region, and so are not batched between nodes.
    /// </summary>
    public Func<string, string>? ShardOf { get; init; }

    /// <summary>Returns the name of a key's entity, for error messages.</summary>
    public Func<string, string> Describe { get; init; } = static key => key;

    /// <summary>Returns an error message if no member can host the region's entities; otherwise null.</summary>
    public Func<string?> NoHostsWarning { get; set; } = static () => null;

    public CallFailedException NotHosted() =>
        new(CallFailure.NotHosted, $"This feature is not enabled on this server. Call {enabledBy} inside AddAkka.");

    /// <summary>Sets the region's actor after its start or restart. Pass null if this node lacks the region.</summary>
    public void Connect(IActorRef? region)
    {
        _started = region is null ? null : new Started(region, region.WatchAsync());
        _isAbsent = region is null;
    }

    private sealed record Started(IActorRef Actor, Task Ended);
}
