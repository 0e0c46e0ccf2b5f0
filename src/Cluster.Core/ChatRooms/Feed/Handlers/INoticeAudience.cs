namespace ActorCluster.Feed;

/// <summary>
/// The users whom a handler can reach. Each notice takes several queries, which this saves for the others.
/// </summary>
internal interface INoticeAudience
{
    /// <summary>Returns whether nobody at all can be reached.</summary>
    Task<bool> IsEmptyAsync();

    /// <summary>Returns those of a message's recipients who can be reached.</summary>
    Task<List<string>> NarrowAsync(List<string> users);
}
