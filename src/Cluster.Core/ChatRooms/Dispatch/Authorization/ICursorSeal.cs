namespace ActorCluster.Commands;

/// <summary>
/// Turns a position in a list into a cursor that the client cannot read. Any node can open the cursor.
/// </summary>
internal interface ICursorSeal
{
    string Seal(string position);

    /// <summary>
    /// Returns the position in a cursor, or null if the cursor is damaged or its secret is no longer in use. A cursor
    /// that is not sealed is returned unchanged.
    /// </summary>
    string? Open(string cursor);
}
