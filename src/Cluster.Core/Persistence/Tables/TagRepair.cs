using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// The migration that points each tag at its own event. On SQLite, release 0.2.0 stored an event's second and later
/// tags with the position of another row of the journal.
/// </summary>
internal static class TagRepair
{
    /// <remarks>
    /// The repair runs on PostgreSQL too, whose data may have been copied from an affected SQLite file.
    /// </remarks>
    public static IEnumerable<string> Statements(StoreAddress store)
    {
        var tags = store.Table(JournalSchema.Tags);
        var own = OrderingOf(JournalSchema.Tags);
        yield return $"DELETE FROM {tags} WHERE {own} IS NULL";
        // Two steps, because a correct position may collide with the key of a row that is still wrong.
        yield return $"UPDATE {tags} SET ordering_id = -{own} WHERE ordering_id <> {own}";
        yield return $"UPDATE {tags} SET ordering_id = -ordering_id WHERE ordering_id < 0";
        if (store.IsPostgres)
            yield break;

        // The trigger corrects the tags that a node of release 0.2.0 still writes during a rolling update.
        var ownOfNew = OrderingOf("NEW");
        yield return $"""
            CREATE TRIGGER IF NOT EXISTS {tags}_own_event BEFORE INSERT ON {tags} WHEN NEW.ordering_id <> {ownOfNew}
            BEGIN
                INSERT OR IGNORE INTO {tags} VALUES({ownOfNew}, NEW.tag, NEW.persistence_id, NEW.sequence_nr);
                SELECT RAISE(IGNORE);
            END
            """;

        string OrderingOf(string tag) =>
            $"(SELECT j.ordering FROM {store.Table(JournalSchema.Journal)} j "
            + $"WHERE j.persistence_id = {tag}.persistence_id AND j.sequence_number = {tag}.sequence_nr)";
    }
}
