using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Runs the statements that are committed with events on PostgreSQL, merging those that allow it.</summary>
internal static class PostgresExtraStatements
{
    /// <summary>A kept plan that was made for an empty table would scan it during a burst.</summary>
    private static readonly StoreStatement s_planEachTime = new(PostgresPlans.EachTime);

    /// <summary>Returns false if a statement that must change a row did not. The caller must then roll back.</summary>
    public static async Task<bool> TryRunAsync(StoreSession db, IEnumerable<StoreStatement> statements)
    {
        var byForm = statements.ToLookup(statement => statement.ForArrays);
        var groups = byForm.Where(group => group.Key is not null).OrderByDescending(IsGuard).ToList();
        if (groups.Count > 0)
        {
            var changed = await db.RunPreparedAsync(groups.Select(Merge).Prepend(s_planEachTime)).ConfigureAwait(false);
            foreach (var (group, rows) in groups.Zip(changed.Skip(1)))
            {
                if (IsGuard(group) && rows != group.Count())
                    return false;
            }
        }

        await db.RunAllAsync(groups.Count > 0 ? byForm[null] : byForm[null].Prepend(s_planEachTime))
            .ConfigureAwait(false);
        return true;
    }

    private static bool IsGuard(IEnumerable<StoreStatement> alike) => alike.First().MustChangeARow;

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
