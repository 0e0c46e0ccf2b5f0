namespace ActorCluster.Placement;

/// <summary>Explains which node's media server a conference uses, and why. Thread-safe.</summary>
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
