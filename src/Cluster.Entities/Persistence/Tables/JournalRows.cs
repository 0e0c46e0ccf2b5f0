using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Statements that delete events.</summary>
internal static class JournalRows
{
    /// <summary>
    /// Deletes an actor's events up to a sequence number. The newest event is only flagged as deleted, so that its
    /// number stays in use.
    /// </summary>
    public static StoreStatement[] DeleteUpTo(StoreAddress store, string id, long seq)
    {
        var journal = store.Table(JournalSchema.Journal);
        var tags = store.Table(JournalSchema.Tags);
        string[] statements =
        [
            $"""
                DELETE FROM {journal} WHERE persistence_id = @id AND sequence_number <= @to
                AND sequence_number < (SELECT max(sequence_number) FROM {journal} WHERE persistence_id = @id)
                """,
            $"UPDATE {journal} SET deleted = TRUE WHERE persistence_id = @id AND sequence_number <= @to",
            $"DELETE FROM {tags} WHERE persistence_id = @id AND sequence_nr <= @to",
        ];
        return [.. statements.Select(sql => new StoreStatement(sql, ("id", id), ("to", seq)))];
    }
}
