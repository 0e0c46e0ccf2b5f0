using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>An event that also changes rows of other tables, atomically in the same commit.</summary>
internal interface IHasExtraStatements
{
    /// <summary>The statements to run with the event, in order. Most events have none.</summary>
    IReadOnlyList<StoreStatement> ExtraStatements { get; }
}
