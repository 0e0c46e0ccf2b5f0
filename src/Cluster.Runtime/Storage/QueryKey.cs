namespace ActorCluster.Storage;

/// <summary>
/// The key of one lookup in a batch of lookups that run as one query (see <see cref="SqlDialect.KeyRows"/>). The query
/// defines what the two numbers mean.
/// </summary>
internal readonly record struct QueryKey(string Id, long Number1, long Number2 = 0);
