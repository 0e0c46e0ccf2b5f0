using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// Places the media rooms of all conferences in the cluster on nodes. Each decision is one exclusive database
/// transaction, so nodes that decide at the same moment see each other's decisions.
/// </summary>
/// <remarks>
/// Thread-safe. Every call may throw a <see cref="StoreUnavailableException"/>. It may then have taken effect, and is
/// safe to retry. A conference's actor places the conference when it begins, moves it when its node drains, and
/// releases it when it ends. Each node reports on its media server every ten seconds, and when the server's state
/// changes.
/// </remarks>
internal interface IMediaRooms
{
    /// <summary>
    /// Returns the node of a conference's media room. It chooses a new node if the conference has none, or if that node
    /// or its media server is gone.
    /// </summary>
    /// <returns>
    /// A decision whose <see cref="PlacementDecision.Node"/> is null if the conference fits on no node.
    /// </returns>
    Task<PlacementDecision> PlaceAsync(PlacementRequest request);

    /// <summary>
    /// Returns what <see cref="PlaceAsync"/> would, and changes nothing. For a placed conference, the decision has the
    /// original reason and the nodes' current loads.
    /// </summary>
    Task<PlacementDecision> ExplainAsync(PlacementRequest request);

    /// <summary>
    /// Moves a conference to another node. Its participants connect there before they leave the old one.
    /// </summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="to">The target node's name; null to let the policy choose.</param>
    /// <returns>
    /// A decision whose <see cref="PlacementDecision.Node"/> is null if nothing moves, because no other node can take
    /// the conference or it has no media room.
    /// </returns>
    Task<PlacementDecision> MoveAsync(string conference, string? to = null);

    /// <summary>
    /// Assigns each participant of a conference with media relays to a server, and records the resulting load.
    /// </summary>
    Task<Assignment> AssignAsync(AssignmentRequest request);

    /// <summary>
    /// Records the current state of a node's media server. A node gets no conference before its first report.
    /// </summary>
    /// <returns>
    /// The conferences that should leave the node, because it is draining, has lost its media server, or is more loaded
    /// than others. The caller notifies their actors, which then move them or place them again.
    /// </returns>
    Task<ImmutableArray<string>> ReportAsync(MediaReport report);

    /// <summary>
    /// Releases the media room of a conference that has ended or is empty, and remembers its size for the next
    /// conference of its <see cref="ConferenceSeries"/>.
    /// </summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="incarnationId">
    /// The <see cref="PlacementDecision.IncarnationId"/> of the room that ended. Nothing happens if the conference has
    /// another room by now.
    /// </param>
    Task ReleaseAsync(string conference, long incarnationId);
}
