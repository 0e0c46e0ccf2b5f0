namespace ActorCluster.Persistence;

/// <summary>
/// A marker for snapshots of which an actor needs only the newest. Saving one deletes the older ones in the same
/// commit.
/// </summary>
internal interface IReplacingSnapshot;
