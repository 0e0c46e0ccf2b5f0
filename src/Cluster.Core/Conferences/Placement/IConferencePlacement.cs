namespace ActorCluster.Placement;

/// <summary>Explains which node's media server a conference uses, and why. Thread-safe.</summary>
/// <remarks>
/// <para>
/// On SQLite, a placement waits for other writers, fails after three seconds, and is retried. A conference that fits on
/// no node is retried with a backoff from one second to one minute. <c>IConferences.ListenAsync</c> reports each choice
/// as a <c>Placed</c> entry.
/// </para>
/// <para>
/// With media relays, the participants of a pinned conference move only if their server's node fails, shuts down or
/// reaches the deadline of a drain. After an operator has moved a conference, all participants use that one server
/// until it is placed again. A move to its home server is rejected.
/// </para>
/// </remarks>
public interface IConferencePlacement
{
    /// <summary>
    /// Explains which node carries a conference's media and why, or where it would be placed now. Changes nothing.
    /// </summary>
    /// <param name="conference">The name of the conference, which does not have to exist.</param>
    /// <param name="people">
    /// The expected number of participants, 1 or more. Null (the default) estimates it from other conferences whose
    /// names differ only in a trailing number or date.
    /// </param>
    /// <returns>The node, or the reason why placement would be rejected, and the load of each node.</returns>
    /// <exception cref="IOException">The database is unavailable; try again.</exception>
    Task<PlacementDecision> ExplainAsync(string conference, int? people = null);
}
