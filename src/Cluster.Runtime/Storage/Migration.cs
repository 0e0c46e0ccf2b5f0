namespace ActorCluster.Storage;

/// <summary>One step of a feature's schema. A released migration never changes.</summary>
/// <param name="Feature">Whose tables it concerns.</param>
/// <param name="Number">Counts from 1 within the feature.</param>
/// <param name="Statements">
/// Must be harmless when run again, since a database may have the tables and no record of them. Must also leave older nodes working: they insert by
/// position, so released tables get no new columns.
/// </param>
internal sealed record Migration(string Feature, int Number, Func<StoreAddress, IEnumerable<string>> Statements);
