using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>Finds events of the application's entities whose rows are not in the stored format.</summary>
internal static class DamagedEvents
{
    private const int RowsPerRead = 10_000;

    /// <summary>Reads all events. It cannot tell whether their data fits the application's types.</summary>
    public static async Task<List<Finding>> FindAsync(StoreSession db, StoreAddress store)
    {
        var sql = $"""
            SELECT ordering, persistence_id, sequence_number, manifest, message
            FROM {store.Table(JournalSchema.Journal)}
            WHERE ordering > @after AND NOT deleted AND persistence_id LIKE '{EntityKind.PersistenceIdAt("%")}'
                AND (manifest = '{JsonRow.Manifest}' OR identifier = {WireSerializer.Number})
            ORDER BY ordering LIMIT {RowsPerRead}
            """;
        List<Finding> found = [];
        for (var after = 0L; found.Count < Finding.ReportedMax; )
        {
            var page = await db.ReadAsync(
                    row => (Position: row.GetInt64(0), Damage: DamageIn(row)),
                    sql,
                    ("after", after)
                )
                .ConfigureAwait(false);
            if (page.Count == 0)
                break;
            found.AddRange(page.Select(row => row.Damage).OfType<Finding>().Take(Finding.ReportedMax - found.Count));
            after = page[^1].Position;
        }

        return found;
    }

    private static Finding? DamageIn(DbDataReader row)
    {
        try
        {
            JsonRow.Read($"{row.GetValue(3)}", row.GetFieldValue<byte[]>(4));
            return null;
        }
        catch (InvalidDataException cause)
        {
            return new(
                Codes.Damaged,
                IsFault: true,
                $"Event {row.GetInt64(2)} of {row.GetString(1)} cannot be read. {OneLine.Sanitize(cause.Message)} "
                    + "If this tool is up to date, restore a backup or delete the entity."
            );
        }
    }
}
