namespace ActorCluster.Storage;

/// <summary>One of many lookups that share a query. The query gives the two numbers their meaning.</summary>
internal readonly record struct QueryKey(string Id, long Number1, long Number2 = 0);
