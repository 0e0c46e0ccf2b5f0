using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// The tables of the journal. Their names differ from those that an upgrade takes rooms over from.
/// </summary>
internal static class JournalSchema
{
    public const string Journal = "ac_journal";
    public const string Snapshots = "ac_snapshot";
    public const string Tags = "ac_tags";

    public const string EntityEventManifest = "entity.event.v1";
    public const string EntitySnapshotManifest = "entity.snapshot.v1";

    /// <summary>The SQL condition that a row deletes its entity. Its parameter is <see cref="Tombstone"/>.</summary>
    public const string IsTombstone = "substr(message, 1, length(@tombstone)) = @tombstone";

    public static readonly (string, object) Tombstone = ("tombstone", """{"name":"$delete","""u8.ToArray());

    /// <summary>
    /// Whether a persistence id is that of a room or a conference, and not of the application's own actors.
    /// </summary>
    public static bool IsOfARoom(string id) =>
        id.IndexOf('/', StringComparison.Ordinal) is > 0 and var end
        && id.AsSpan(0, end) is "room" or "private" or "direct" or "conference";

    /// <summary>
    /// Returns the statements that create the missing tables. Run them in order, under a lock that excludes other
    /// nodes: even <c>IF NOT EXISTS</c> fails if two nodes run it at once.
    /// </summary>
    /// <remarks>
    /// The unique key on persistence id and sequence number ensures that only one of two actors with the same id can
    /// write.
    /// </remarks>
    public static IReadOnlyList<string> Statements(StoreAddress store)
    {
        var number = store.Sql.BigIntType;
        var text = "TEXT";
        var bytes = store.Sql.BlobType;
        var flag = store.Sql.BooleanType;
        var ordering = store.Sql.IdentityKey;
        return
        [
                // "ordering" is the event's position in the whole journal, "created" its time in .NET ticks, and
                // "identifier" the serializer's id. "deleted" flags an event that is kept only for its sequence number.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Journal)} (
                  ordering {ordering},
                  persistence_id {text} NOT NULL,
                  sequence_number {number} NOT NULL,
                  deleted {flag} NOT NULL,
                  created {number} NOT NULL,
                  identifier {number},
                  manifest {text},
                  message {bytes} NOT NULL,
                  UNIQUE (persistence_id, sequence_number))
                """,
                // "ordering_id" is the event's "ordering" in the journal.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Tags)} (
                  ordering_id {number} NOT NULL,
                  tag {text} NOT NULL,
                  persistence_id {text} NOT NULL,
                  sequence_nr {number} NOT NULL,
                  PRIMARY KEY (tag, ordering_id))
                """,
            $"CREATE INDEX IF NOT EXISTS {Tags}_entity ON {store.Table(Tags)} (persistence_id, sequence_nr)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Snapshots)} (
                  persistence_id {text} NOT NULL,
                  sequence_number {number} NOT NULL,
                  created {number} NOT NULL,
                  serializer_id {number},
                  manifest {text},
                  snapshot {bytes} NOT NULL,
                  PRIMARY KEY (persistence_id, sequence_number))
                """,
        ];
    }

    /// <summary>
    /// Returns the SQL that defines <c>ids(id, number)</c>: the next persistence ids after <c>@after</c>, and a null
    /// after the last. It skips through the index, so long histories cost nothing extra.
    /// </summary>
    public static string WithIds(string journal, int count) =>
        $"""
            WITH RECURSIVE ids(id, number) AS (
                SELECT (SELECT min(persistence_id) FROM {journal} WHERE persistence_id > @after), 1
                UNION ALL
                SELECT (SELECT min(persistence_id) FROM {journal} WHERE persistence_id > id), number + 1
                FROM ids WHERE id IS NOT NULL AND number < {count})
            """;
}
