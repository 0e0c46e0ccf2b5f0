using ActorCluster.Events;

namespace ActorCluster.Notifications;

/// <summary>A way to the operators.</summary>
internal interface IChannel
{
    /// <summary>Its section below <c>Cluster:Notify</c>.</summary>
    string Name { get; }

    /// <summary>By which the store knows what it has told.</summary>
    int Bit { get; }

    /// <summary>Kinds that it tells, separated by commas.</summary>
    string Events { get; }

    /// <summary>One message; throws where it may not have arrived.</summary>
    /// <param name="id">The same for the same events.</param>
    /// <param name="events">One at least, the oldest first.</param>
    /// <param name="cancel">Ends it.</param>
    /// <returns>What went wrong although it is sent; null for nothing.</returns>
    Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel);
}
