using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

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
        string OrderingOf(string tag) =>
            $"(SELECT j.ordering FROM {store.Table(JournalSchema.Journal)} j "
            + $"WHERE j.persistence_id = {tag}.persistence_id AND j.sequence_number = {tag}.sequence_nr)";
    }

    /// <summary>Drops the trigger by which releases up to 0.5.0 corrected the tags of running nodes of 0.2.0.</summary>
    public static IEnumerable<string> DropTrigger(StoreAddress store) =>
        store.IsPostgres ? [] : [$"DROP TRIGGER IF EXISTS {JournalSchema.Tags}_own_event"];
}
