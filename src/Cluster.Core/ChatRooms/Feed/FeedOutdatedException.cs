namespace ActorCluster.Feed;

/// <summary>
/// The state of a <see cref="FeedRun"/> is no longer valid, because the database has lost rows or another node has
/// moved the cursor. The next run starts from the stored progress.
/// </summary>
internal sealed class FeedOutdatedException : Exception;
