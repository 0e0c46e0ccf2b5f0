using System.Collections.Immutable;

namespace ActorCluster.Controller;

/// <summary>
/// A controller's row in the database, which is the only authority on which node runs it. A term is one run of the
/// controller on one node.
/// </summary>
/// <param name="Name">The controller's name.</param>
/// <param name="Node">The name of the node that holds the controller, or that it waits for; empty for none.</param>
/// <param name="IncarnationId">The incarnation that holds the controller; 0 for none.</param>
/// <param name="Token">The fencing token of the last term that began; 0 before the first.</param>
/// <param name="Renewal">
/// A counter that changes with each takeover, renewal and release. Only the change matters, not the value.
/// </param>
/// <param name="RequestedNode">
/// The name of the node that the controller should move to; empty if no move is requested.
/// </param>
/// <param name="Timeline">
/// The database's timeline when the last term began or was renewed. The timeline is a value that changes when a
/// PostgreSQL standby is promoted.
/// </param>
internal sealed record ControllerRow(
    string Name,
    string Node = "",
    long IncarnationId = 0,
    long Token = 0,
    long Renewal = 0,
    string RequestedNode = "",
    string Timeline = ""
)
{
    /// <summary>
    /// The ids of the incarnations whose application includes this controller, and that are ready to run it.
    /// </summary>
    public ImmutableArray<long> Hosts { get; init; } = [];

    /// <summary>
    /// How far the fencing token jumps after a database failover. A promoted standby may have missed the last few
    /// terms. Far fewer terms than this can begin in that time, so the new token is higher than all of theirs.
    /// </summary>
    private const int TokenJumpAfterFailover = 1_000;

    /// <summary>
    /// Returns the fencing token of the next term. A promoted standby may not know the last terms, whose tokens must
    /// not be reused, so the token jumps if the timeline has changed.
    /// </summary>
    public long NextToken(string timeline) => Token + (Token == 0 || Timeline == timeline ? 1 : TokenJumpAfterFailover);
}
