namespace ActorCluster.Storage;

/// <summary>One step of a feature's schema. A released migration never changes.</summary>
/// <param name="Feature">The name of the feature that owns the tables.</param>
/// <param name="Number">The migration's number within the feature, from 1.</param>
/// <param name="Statements">
/// Returns the statements. They must be idempotent, because a database may have the tables but no record of the
/// migration. They must also keep the nodes of the release before working.
/// </param>
internal sealed record Migration(string Feature, int Number, Func<StoreAddress, IEnumerable<string>> Statements);
