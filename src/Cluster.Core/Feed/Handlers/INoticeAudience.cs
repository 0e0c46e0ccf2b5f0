namespace ActorCluster.Feed;

/// <summary>
/// The users whom a handler can reach. Each notice takes several queries, which this saves for the others.
/// </summary>
internal interface INoticeAudience
{
    /// <summary>
    /// Returns those of a message's recipients who can be reached. If nobody can, it need not find them.
    /// </summary>
    Task<List<string>> NarrowAsync(Func<Task<List<string>>> findRecipients);
}
