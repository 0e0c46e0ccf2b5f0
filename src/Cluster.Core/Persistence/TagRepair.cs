using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Points each tag at its own event. On SQLite, nodes of 54aa57a point an event's second and later tags at other rows of the journal.</summary>
internal static class TagRepair
{
    /// <remarks>For PostgreSQL too, which may have been filled from such a file.</remarks>
    public static IEnumerable<string> Statements(StoreAddress store)
    {
        var tags = store.Table(JournalSchema.Tags);
        var own = OrderingOf(JournalSchema.Tags);
        yield return $"DELETE FROM {tags} WHERE {own} IS NULL";
        // In two steps, since a right number may be the key of a row that is still wrong.
        yield return $"UPDATE {tags} SET ordering_id = -{own} WHERE ordering_id <> {own}";
        yield return $"UPDATE {tags} SET ordering_id = -ordering_id WHERE ordering_id < 0";
        if (store.IsPostgres)
            yield break;

        // Corrects what such a node writes during a rolling update.
        yield return $"""
            CREATE TRIGGER IF NOT EXISTS {tags}_own_event BEFORE INSERT ON {tags} WHEN NEW.ordering_id <> {OrderingOf(
                "NEW"
            )}
            BEGIN
                INSERT OR IGNORE INTO {tags} VALUES({OrderingOf("NEW")}, NEW.tag, NEW.persistence_id, NEW.sequence_nr);
                SELECT RAISE(IGNORE);
            END
            """;

        string OrderingOf(string tag) =>
            $"(SELECT j.ordering FROM {store.Table(JournalSchema.Journal)} j "
            + $"WHERE j.persistence_id = {tag}.persistence_id AND j.sequence_number = {tag}.sequence_nr)";
    }
}
