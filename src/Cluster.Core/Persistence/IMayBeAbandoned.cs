namespace ActorCluster.Persistence;

/// <summary>An event whose writer may stop waiting for it. Only the first event of a write is asked.</summary>
internal interface IMayBeAbandoned
{
    /// <summary>If it is cancelled when the commit begins, the write fails and nothing of it is stored.</summary>
    CancellationToken Abandoned { get; }
}
