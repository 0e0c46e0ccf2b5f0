namespace ActorCluster.Membership;

/// <summary>Whether a node can serve.</summary>
internal enum HostState
{
    /// <summary>The node is not ready yet, is stopping, or its incarnation has ended.</summary>
    NotServing,

    /// <summary>The node is ready and reaches the database.</summary>
    Serving,

    /// <summary>
    /// The database is unavailable: writes are rejected, and pages of message history come from memory, marked as
    /// stale.
    /// </summary>
    StoreUnavailable,
}
