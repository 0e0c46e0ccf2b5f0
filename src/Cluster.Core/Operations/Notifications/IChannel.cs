using ActorCluster.Events;

namespace ActorCluster.Notifications;

/// <summary>A channel that delivers cluster events to operators, such as mail or a webhook.</summary>
internal interface IChannel
{
    /// <summary>The name of the channel's section below <c>Cluster:Notify</c>.</summary>
    string Name { get; }

    /// <summary>The bit that records in the event table that this channel has delivered an event.</summary>
    int Bit { get; }

    /// <summary>The kinds of event that the channel delivers, separated by commas.</summary>
    string Events { get; }

    /// <summary>Sends the events as one message. Throws if the message may not have arrived.</summary>
    /// <param name="id">The message's id, which is the same whenever the same events are sent.</param>
    /// <param name="events">At least one event, oldest first.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <returns>A description of a partial failure, such as one rejected recipient; null if there was none.</returns>
    Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel);
}
