namespace ActorCluster.Persistence;

/// <summary>An event whose writer may stop waiting for it. Only the first event of a write is checked.</summary>
internal interface IMayBeAbandoned
{
    /// <summary>
    /// If this token is cancelled before the commit begins, the write fails and none of its events is stored.
    /// </summary>
    CancellationToken Abandoned { get; }
}
