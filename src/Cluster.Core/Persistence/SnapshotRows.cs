using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Statements that save and delete snapshots.</summary>
internal sealed class SnapshotRows(StoreAddress store)
{
    private const string Columns = "(persistence_id, sequence_number, created, serializer_id, manifest, snapshot)";
    private const string Values = "@id, @seq, @created, @serializer, @manifest, @snapshot";

    private const string Again = """
        ON CONFLICT (persistence_id, sequence_number)
        DO UPDATE SET created = excluded.created, serializer_id = excluded.serializer_id, manifest = excluded.manifest, snapshot = excluded.snapshot
        """;

    private readonly string _table = store.Table(JournalSchema.Snapshots);

    /// <summary>Saves one beside the older ones.</summary>
    public StoreStatement[] Save(
        string id,
        long seq,
        DateTime at,
        (int Serializer, string Manifest, byte[] Bytes) content
    ) => [new($"INSERT INTO {_table}{Columns} VALUES({Values}) {Again}", ValuesOf(id, seq, at, content))];

    /// <summary>
    /// Saves one in place of the older ones, if the journal has its event: else an actor that outlived a loss of commits would bring it back.
    /// </summary>
    public StoreStatement[] Replace(
        string id,
        long seq,
        DateTime at,
        (int Serializer, string Manifest, byte[] Bytes) content
    ) =>
        [
            // PostgreSQL has two commits under way, and the event must stay until this one has ended.
            new(
                $"""
                INSERT INTO {_table}{Columns} SELECT {Values}
                WHERE EXISTS (
                    SELECT 1 FROM {store.Table(
                    JournalSchema.Journal
                )} WHERE persistence_id = @id AND sequence_number = @seq
                    {store.Sql.ForKeyShare})
                {Again}
                """,
                ValuesOf(id, seq, at, content)
            ),
            new(
                $"DELETE FROM {_table} WHERE persistence_id = @id AND sequence_number < (SELECT max(sequence_number) FROM {_table} WHERE persistence_id = @id)",
                ("id", id)
            ),
        ];

    /// <summary>Deletes those whose number and time lie within the bounds.</summary>
    public StoreStatement[] Delete(string id, long seqMin, long seqMax, DateTime atMin, DateTime atMax) =>
        [
            new(
                $"DELETE FROM {_table} WHERE persistence_id = @id AND sequence_number BETWEEN @seqMin AND @seqMax AND created BETWEEN @atMin AND @atMax",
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
