namespace ActorCluster.Persistence;

/// <summary>
/// A marker for events that may be written only if the journal has the preceding event. If the database has lost
/// commits, as in a failover, the write then fails instead of leaving a gap.
/// </summary>
internal interface IRequiresPredecessor;
