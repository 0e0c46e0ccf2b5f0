using System.Data.Common;
using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>A message that does not count as unread for a user.</summary>
/// <param name="User">Its author, or <see cref="Everyone"/> if it is deleted.</param>
/// <param name="Id">The room's persistence id.</param>
/// <param name="Seq">The message's sequence number.</param>
internal readonly record struct UncountedMessage(string User, string Id, long Seq)
{
    public const string Everyone = "";

    /// <summary>
    /// The columns of the journal row <c>j</c>, a message or a deletion, that <see cref="Of"/> reads.
    /// </summary>
    public const string Columns = $"j.persistence_id, j.sequence_number, j.manifest = '{RoomWire.Deleted}', j.message";

    /// <summary>Returns the message that a row takes out of an unread count; null for none.</summary>
    /// <param name="row">The row.</param>
    /// <param name="withLaterDeletion">Whether to consider that the row's message has been deleted since.</param>
    public static UncountedMessage? Of(DbDataReader row, bool withLaterDeletion) =>
        EventRow.SummaryAt(row, 3) switch
        {
            { } deletion when row.GetBoolean(2) => new(Everyone, row.GetString(0), deletion.TargetSeq),
            { Deleted: true } when withLaterDeletion => new(Everyone, row.GetString(0), row.GetInt64(1)),
            { User.Length: > 0 } message => new(message.User, row.GetString(0), row.GetInt64(1)),
            _ => null,
        };
}

/// <summary>
/// The table of the messages that do not count as unread. A row is one block of a <see cref="SequenceSet"/>, for a
/// room and an <see cref="UncountedMessage.User"/>. Bits are only ever set, so storing a message twice does no harm.
/// </summary>
internal sealed class UncountedTable(StoreAddress store)
{
    public const string Name = "ac_uncounted";
    private const int Block = SequenceSet.BlockLength;

    public string Table { get; } = store.Table(Name);

    public JournalProgress Progress { get; } = new(store, "ac_uncounted_state");

    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {Table}(
                    user_name TEXT NOT NULL, room TEXT NOT NULL, block BIGINT NOT NULL, bits BIGINT NOT NULL,
                    PRIMARY KEY(user_name, room, block)) {store.Sql.StoredInKey}
                """,
            .. Progress.Statements,
        ];

    /// <summary>
    /// The SQL expression for the blocks from the read position of the member <c>m</c> on: the number and the bits of
    /// each, all separated by spaces.
    /// </summary>
    public string BlocksOfMember => $"coalesce({BlocksOf("m.user_name")}, '') || ' ' || coalesce({BlocksOf("''")}, '')";

    /// <summary>
    /// The SQL condition that a count may still need the row <c>u</c>. A read position never decreases, and that of a
    /// later membership begins after all earlier messages.
    /// </summary>
    public string IsNeeded =>
        $"""
            coalesce((u.block + 1) * {Block} > (
                SELECT min(sequence_number) FROM {store.Table(JournalSchema.Journal)} WHERE persistence_id = u.room)
                AND {IsUnread}, FALSE)
            """;

    private string IsUnread =>
        $"""
            (u.user_name = '' OR (
                SELECT CASE WHEN read_to < u.block * {Block} THEN TRUE
                    WHEN read_to + 1 >= (u.block + 1) * {Block} THEN FALSE
                    ELSE (u.bits >> CAST(read_to + 1 - u.block * {Block} AS INTEGER)) <> 0 END
                FROM {store.Table(RoomSchema.Members)} WHERE user_name = u.user_name AND room = u.room))
            """;

    /// <summary>Returns the rows for some messages, in the order of the table's key.</summary>
    public static List<JsonArray> RowsOf(IEnumerable<UncountedMessage> messages)
    {
        Dictionary<(string User, string Id), SequenceSet> sets = [];
        foreach (var (user, id, seq) in messages)
        {
            if (!sets.TryGetValue((user, id), out var set))
                sets[(user, id)] = set = new SequenceSet();
            set.Add(seq);
        }

        return
        [
            .. sets.OrderBy(set => set.Key.User, StringComparer.Ordinal)
                .ThenBy(set => set.Key.Id, StringComparer.Ordinal)
                .SelectMany(set =>
                    set.Value.Blocks.Select(block => new JsonArray(set.Key.User, set.Key.Id, block.Key, block.Value))
                ),
        ];
    }

    /// <summary>Returns the statements of one commit that stores a batch and advances the position.</summary>
    public StoreStatement[] Advance(JournalRange range, long nextToken, List<JsonArray> rows) =>
        rows.Count == 0
            ? [Progress.Advance(range, nextToken)]
            : [Progress.Advance(range, nextToken), Insert(rows, Progress.HasAdvanced, ("next", nextToken))];

    /// <summary>Returns the statement for a message that is deleted without an event.</summary>
    public StoreStatement AddDeleted(string room, long seq) =>
        Insert(RowsOf([new(UncountedMessage.Everyone, RoomJournal.IdOf(room), seq)]), "TRUE");

    /// <summary>Deletes the rows of a user whose messages are all deleted.</summary>
    public StoreStatement[] Forget(string user) =>
        [Progress.FenceOff(), new($"DELETE FROM {Table} WHERE user_name = @user", ("user", user))];

    private string BlocksOf(string user) =>
        $"""
            (SELECT {store.Sql.Concatenate}(u.block || ' ' || u.bits, ' ') FROM {Table} u
                WHERE u.user_name = {user} AND u.room = m.room AND u.block >= m.read_to / {Block})
            """;

    private StoreStatement Insert(List<JsonArray> rows, string condition, params (string, object)[] values) =>
        new(
            $"""
            INSERT INTO {Table}(user_name, room, block, bits)
            SELECT * FROM (
                SELECT value->>0 AS user_name, value->>1 AS room,
                    CAST(value->>2 AS BIGINT) AS block, CAST(value->>3 AS BIGINT) AS bits
                FROM {store.Sql.JsonElements("rows")} LIMIT {rows.Count}) u
            WHERE {condition} AND {IsUnread}
            ON CONFLICT (user_name, room, block) DO UPDATE SET bits = {Name}.bits | excluded.bits
            """,
            [("rows", MentionTables.Json(rows)), .. values]
        );
}
