using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>Where the conferences of the whole cluster have their media rooms. Each choice is one transaction in the store, so that nodes that choose at the same moment see each other's choice.</summary>
/// <remarks>
/// Thread-safe. Every call may end in a <see cref="StoreUnavailableException"/>: it may have taken effect then, and may be repeated without harm.
/// A conference's actor places it when it begins, moves it when its node drains, and releases it when it ends; a node reports its media server every ten seconds and when its state changes.
/// </remarks>
internal interface IMediaRooms
{
    /// <summary>The node of a conference's media room: the one that it has, or a new one if it has none, or if that node or its media server is gone.</summary>
    /// <returns>A decision whose <see cref="PlacementDecision.Node"/> is null where the conference fits no node.</returns>
    Task<PlacementDecision> PlaceAsync(PlacementRequest request);

    /// <summary>What <see cref="PlaceAsync"/> would answer; for a conference that has a room: that one, with the reason of then and the figures of now. Changes nothing.</summary>
    Task<PlacementDecision> ExplainAsync(PlacementRequest request);

    /// <summary>Gives a conference another node than it has. Its people join there before they leave the old one.</summary>
    /// <param name="conference">Its name.</param>
    /// <param name="to">Name of the wanted node; null: the policy chooses.</param>
    /// <returns>A decision whose <see cref="PlacementDecision.Node"/> is null where it stays, because no other node can take it or it has no room.</returns>
    Task<PlacementDecision> MoveAsync(string conference, string? to = null);

    /// <summary>Gives each participant of a conference with relays a server, and records what they cost.</summary>
    Task<Assignment> AssignAsync(AssignmentRequest request);

    /// <summary>Says what a node's media server does now. Until the first report a node gets no conference.</summary>
    /// <returns>Conferences that should leave it, because it drains or carries more than others: whoever reports has their actors call <see cref="MoveAsync"/>.</returns>
    Task<ImmutableArray<string>> ReportAsync(MediaReport report);

    /// <summary>A conference has ended: its load is gone, and its size is remembered for the next of its series.</summary>
    /// <param name="conference">Its name.</param>
    /// <param name="incarnationId">Of the room that ended (<see cref="PlacementDecision.IncarnationId"/>); nothing happens if it has another one by now.</param>
    Task ReleaseAsync(string conference, long incarnationId);
}
