using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Statements that save and delete snapshots.</summary>
internal sealed class SnapshotRows(StoreAddress store)
{
    private const string Columns = "(persistence_id, sequence_number, created, serializer_id, manifest, snapshot)";
    private const string Values = "@id, @seq, @created, @serializer, @manifest, @snapshot";

    private const string OverwriteOnConflict = """
        ON CONFLICT (persistence_id, sequence_number)
        DO UPDATE SET created = excluded.created, serializer_id = excluded.serializer_id,
            manifest = excluded.manifest, snapshot = excluded.snapshot
        """;

    private readonly string _table = store.Table(JournalSchema.Snapshots);
    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Saves a snapshot, and keeps the older ones.</summary>
    public StoreStatement[] Save(
        string id,
        long seq,
        DateTime at,
        (int Serializer, string Manifest, byte[] Bytes) content
    ) => [new($"INSERT INTO {_table}{Columns} VALUES({Values}) {OverwriteOnConflict}", ValuesOf(id, seq, at, content))];

    /// <summary>
    /// Saves a snapshot and deletes the older ones. It saves only if the journal has the snapshot's event; otherwise an
    /// actor that survived a loss of commits would bring the lost state back. The emptied event of a deleted entity
    /// does not count.
    /// </summary>
    public StoreStatement[] Replace(
        string id,
        long seq,
        DateTime at,
        (int Serializer, string Manifest, byte[] Bytes) content
    ) =>
        [
            // On PostgreSQL another commit may run at the same time. So the event's row is locked, which prevents its
            // deletion until this commit ends.
            new(
                $"""
                INSERT INTO {_table}{Columns} SELECT {Values}
                WHERE EXISTS (
                    SELECT 1 FROM {_journal} WHERE persistence_id = @id AND sequence_number = @seq
                        AND NOT (deleted AND length(message) = 0)
                    {store.Sql.ForKeyShare})
                {OverwriteOnConflict}
                """,
                ValuesOf(id, seq, at, content)
            ),
            new(
                $"""
                DELETE FROM {_table}
                WHERE persistence_id = @id
                    AND sequence_number < (SELECT max(sequence_number) FROM {_table} WHERE persistence_id = @id)
                """,
                ("id", id)
            ),
        ];

    /// <summary>Deletes the snapshots whose sequence number and time are within the bounds.</summary>
    public StoreStatement[] Delete(string id, long seqMin, long seqMax, DateTime atMin, DateTime atMax) =>
        [
            new(
                $"""
                DELETE FROM {_table}
                WHERE persistence_id = @id
                    AND sequence_number BETWEEN @seqMin AND @seqMax
                    AND created BETWEEN @atMin AND @atMax
                """,
                ("id", id),
                ("seqMin", seqMin),
                ("seqMax", seqMax),
                ("atMin", atMin.Ticks),
                ("atMax", atMax.Ticks)
            ),
        ];

    private static (string, object)[] ValuesOf(
        string id,
        long seq,
        DateTime at,
        (int Serializer, string Manifest, byte[] Bytes) content
    ) =>
        [
            ("id", id),
            ("seq", seq),
            ("created", at.Ticks),
            ("serializer", content.Serializer),
            ("manifest", content.Manifest),
            ("snapshot", content.Bytes),
        ];
}
