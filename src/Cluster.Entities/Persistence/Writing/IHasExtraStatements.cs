using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>An event that can also change rows of other tables, atomically in the same commit.</summary>
internal interface IHasExtraStatements
{
    /// <summary>The statements to run with the event, in order. Empty for most events.</summary>
    IReadOnlyList<StoreStatement> ExtraStatements { get; }
}
