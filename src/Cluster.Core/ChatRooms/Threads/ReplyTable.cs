using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The index of replies. A row has two journal positions: <c>root</c> is that of a thread's first message, and
/// <c>position</c> that of a reply. Readers take all else from the journal, so no deletion or erasure changes it.
/// </summary>
internal sealed class ReplyTable(StoreAddress store)
{
    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>
    /// The SQL parameter for <see cref="MayBeReply"/>: the bytes with which Protobuf begins <c>target_seq</c>.
    /// </summary>
    public static (string, object) ReplyTag => ("replyTag", new byte[] { 0x88, 0x01 });

    public string Replies { get; } = store.Table("ac_reply");

    public JournalProgress Progress { get; } = new(store, "ac_reply_state");

    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {Replies}(
                    root BIGINT NOT NULL, position BIGINT NOT NULL, PRIMARY KEY(root, position))
                """,
            .. Progress.Statements,
        ];

    /// <summary>An SQL condition on the journal row <c>j</c> that spares reading most other messages.</summary>
    public string MayBeReply =>
        $"j.manifest = '{RoomWire.Message}' AND NOT j.deleted AND {store.Sql.HasBytes("j.message", "replyTag")}";

    /// <summary>The SQL condition that the first message of the row <c>r</c> has expired or was purged.</summary>
    public string IsObsolete => $"NOT coalesce((SELECT NOT deleted FROM {_journal} WHERE ordering = r.root), FALSE)";

    /// <summary>Returns the statements of one commit that stores a batch and advances the position.</summary>
    public IEnumerable<StoreStatement> Advance(JournalRange range, long nextToken, IReadOnlyCollection<ReplyRow> found)
    {
        yield return Progress.Advance(range, nextToken);
        if (found.Count == 0)
            yield break;
        var rows = new JsonArray([.. found.Select(reply => new JsonArray(reply.Id, reply.Root, reply.Position))]);
        var isRoot = "j.persistence_id = value->>0 AND j.sequence_number = CAST(value->>1 AS BIGINT)";
        yield return new(
            $"""
            INSERT INTO {Replies}(root, position)
            SELECT j.ordering, CAST(value->>2 AS BIGINT)
            FROM {store.Sql.JsonElements("rows")} {store.Sql.LookUp(_journal, "j", isRoot)}
            WHERE {Progress.HasAdvanced}
            ON CONFLICT DO NOTHING
            """,
            ("rows", rows.ToJsonString()),
            ("next", nextToken)
        );
    }
}
