namespace ActorCluster.Placement;

/// <summary>Explains the placement of conferences. Thread-safe.</summary>
public interface IConferencePlacement
{
    /// <summary>Explains which node carries a conference's media and why, or where it would be placed now. Changes nothing.</summary>
    /// <param name="conference">The name of the conference, which does not have to exist.</param>
    /// <param name="people">How many are expected, 1 or more; null: as many as in others of its series.</param>
    /// <returns>The node, or the reason why placement would be rejected, and the figures of each node.</returns>
    /// <exception cref="IOException">The database is unavailable; try again.</exception>
    Task<PlacementDecision> ExplainAsync(string conference, int? people = null);
}
