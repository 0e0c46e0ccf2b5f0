namespace ActorCluster.Feed;

/// <summary>
/// What a run knows no longer holds: the database has lost rows, or another node has moved the cursor. The next run
/// begins with what is stored.
/// </summary>
internal sealed class FeedOutdatedException : Exception;
