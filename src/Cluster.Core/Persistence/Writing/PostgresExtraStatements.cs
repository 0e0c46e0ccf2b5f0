using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Runs the statements that are committed with events on PostgreSQL, merging those that allow it.</summary>
internal static class PostgresExtraStatements
{
    /// <summary>Returns false if a statement that must change a row did not. The caller must then roll back.</summary>
    public static async Task<bool> TryRunAsync(StoreSession db, IEnumerable<StoreStatement> statements)
    {
        var byForm = statements.ToLookup(statement => statement.ForArrays);
        var merged = byForm.Where(group => group.Key is not null).ToLookup(group => group.First().MustChangeARow);
        foreach (var guards in merged[true])
        {
            var all = Merge(guards);
            if (await db.RunAsync(all.Sql, all.Values!).ConfigureAwait(false) != guards.Count())
                return false;
        }

        await db.RunAllAsync(merged[false].Select(Merge).Concat(byForm[null])).ConfigureAwait(false);
        return true;
    }

    private static StoreStatement Merge(IEnumerable<StoreStatement> alike)
    {
        List<StoreStatement> rows = [.. alike];
        return new(rows[0].ForArrays!, [.. rows[0].Values.Select((first, column) => (first.Name, ArrayOf(column)))]);

        object ArrayOf(int column)
        {
            var values = Array.CreateInstance(rows[0].Values[column].Value.GetType(), rows.Count);
            for (var i = 0; i < rows.Count; i++)
                values.SetValue(rows[i].Values[column].Value, i);
            return values;
        }
    }
}
