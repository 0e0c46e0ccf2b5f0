using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>An event with which other rows change: in one commit with it, or not at all.</summary>
internal interface IWritesBeside
{
    /// <summary>In this order; none as a rule.</summary>
    IReadOnlyList<StoreStatement> Beside { get; }
}
