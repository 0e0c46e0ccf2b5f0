using System.Data.Common;
using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>The changes to mentions that a range of journal rows contains.</summary>
/// <param name="Messages">
/// The messages that were written or edited in the range and may contain a mention, each once.
/// </param>
/// <param name="Changed">The journal positions of the messages that were edited or deleted in the range.</param>
internal sealed record MentionChanges(List<JournalMessage> Messages, List<long> Changed);

/// <summary>
/// A range of a room's events: after one sequence number, up to another. <c>Id</c> is the persistence id.
/// </summary>
internal readonly record struct EventSpan(string Id, long After, long Last = long.MaxValue)
{
    public long Length => Last - After;
}

/// <summary>
/// Reads the messages that may contain mentions from the journal. Thread-safe. Calls throw <see cref="DbException"/> if
/// the database fails.
/// </summary>
internal sealed class MentionSource(StoreAddress store, StoreReader reader, Func<long> oldestKeptTicks)
{
    /// <summary>The columns of the journal row <c>j</c> that <see cref="MessageOf"/> reads.</summary>
    public const string Columns = "j.ordering, j.persistence_id, j.sequence_number, j.manifest, j.message";

    /// <summary>
    /// The SQL condition that the row <c>j</c> has not expired. It needs the parameter <see cref="Oldest"/>.
    /// </summary>
    public const string IsKept = "NOT j.deleted AND j.created >= @oldest";

    private const string IsInSpan =
        "persistence_id = w.id AND sequence_number > w.after_seq AND sequence_number <= w.last_seq";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>The SQL parameter <c>@oldest</c>: the time, in ticks, before which events have expired.</summary>
    public (string, object) Oldest => ("oldest", oldestKeptTicks());

    /// <summary>
    /// Reads a message from a row. Returns null for another event, and for a damaged row, which must not hide the other
    /// mentions.
    /// </summary>
    public static JournalMessage? MessageOf(DbDataReader row) =>
        ItemOf(row) is { Event: SaidEvent } item ? new JournalMessage(row.GetInt64(0), row.GetString(1), item) : null;

    /// <summary>Returns the changes in a range of journal positions.</summary>
    public Task<MentionChanges> ChangesAsync(long after, long last) =>
        ChangesAsync(
            $"{_journal} j WHERE j.ordering > @after AND j.ordering <= @last",
            [("after", after), ("last", last)],
            MentionParser.HasAtSign
        );

    /// <summary>Returns the changes in some rooms after a journal position.</summary>
    /// <param name="position">Rows up to this position are skipped.</param>
    /// <param name="spans">The events to read.</param>
    /// <param name="isRelevant">Selects the messages by their text.</param>
    public Task<MentionChanges> ChangesAsync(long position, IEnumerable<EventSpan> spans, Func<string, bool> isRelevant)
    {
        // Find the span's last event up to the position. The search runs backwards from the span's end, because only
        // few events usually follow the position. "+ 0" keeps the database from using the index of positions.
        var start = $"""
            coalesce((
                SELECT sequence_number FROM {_journal}
                WHERE {IsInSpan} AND ordering + 0 <= @position
                ORDER BY sequence_number DESC LIMIT 1), w.after_seq)
            """;
        var rows = store.Sql.LookUp(
            _journal,
            "j",
            $"j.persistence_id = w.id AND j.sequence_number > {start} AND j.sequence_number <= w.last_seq"
        );
        return ChangesAsync($"{Spans} {rows} WHERE TRUE", [("position", position), SpansOf(spans)], isRelevant);
    }

    /// <summary>
    /// Returns the spans that have an event after a journal position, in the same order. Each is cut to end at its
    /// newest event.
    /// </summary>
    public async Task<List<EventSpan>> ReachingPastAsync(long position, List<EventSpan> spans)
    {
        if (spans.Count == 0)
            return [];
        var newest = $"(SELECT sequence_number FROM {_journal} WHERE {IsInSpan} ORDER BY sequence_number DESC LIMIT 1)";
        var rows = store.Sql.LookUp(_journal, "j", $"j.persistence_id = w.id AND j.sequence_number = {newest}");
        var statement = new StoreStatement(
            $"SELECT w.id, j.sequence_number FROM {Spans} {rows} WHERE j.ordering + 0 > @position",
            ("position", position),
            SpansOf(spans)
        );
        var ends = (
            await reader.ReadAsync(statement, row => (row.GetString(0), row.GetInt64(1))).ConfigureAwait(false)
        ).ToDictionary();
        return [.. spans.Where(span => ends.ContainsKey(span.Id)).Select(span => span with { Last = ends[span.Id] })];
    }

    /// <summary>
    /// The SQL table <c>w(id, after_seq)</c>, whose rows are pairs of a room's persistence id and a sequence number. It
    /// needs the parameter from <see cref="WantedOf"/>.
    /// </summary>
    public string Wanted =>
        $"(SELECT value->>0 AS id, CAST(value->>1 AS BIGINT) AS after_seq FROM {store.Sql.JsonElements("wanted")}) w";

    public static (string, object) WantedOf(IEnumerable<(string Id, long Seq)> rooms) =>
        ("wanted", MentionTables.Json(rooms.Select(room => new JsonArray(room.Id, room.Seq))));

    /// <summary>
    /// Returns the messages with these persistence ids and sequence numbers. Other events and expired messages are
    /// omitted.
    /// </summary>
    public async Task<List<JournalMessage>> FindAsync(IReadOnlyCollection<(string Id, long Seq)> messages)
    {
        if (messages.Count == 0)
            return [];
        var rows = store.Sql.LookUp(_journal, "j", "j.persistence_id = w.id AND j.sequence_number = w.after_seq");
        var statement = new StoreStatement(
            $"SELECT {Columns} FROM {Wanted} {rows} WHERE {IsKept}",
            WantedOf(messages),
            Oldest
        );
        return [.. (await reader.ReadAsync(statement, MessageOf).ConfigureAwait(false)).OfType<JournalMessage>()];
    }

    /// <summary>
    /// The SQL table <c>w(id, after_seq, last_seq)</c>. It needs the parameter from <see cref="SpansOf"/>.
    /// </summary>
    private string Spans =>
        $"""
            (SELECT value->>0 AS id, CAST(value->>1 AS BIGINT) AS after_seq, CAST(value->>2 AS BIGINT) AS last_seq
                FROM {store.Sql.JsonElements("spans")}) w
            """;

    private static (string, object) SpansOf(IEnumerable<EventSpan> spans) =>
        ("spans", MentionTables.Json(spans.Select(span => new JsonArray(span.Id, span.After, span.Last))));

    private async Task<MentionChanges> ChangesAsync(
        string fromWhere,
        (string, object)[] values,
        Func<string, bool> isRelevant
    )
    {
        // Searching the bytes for an at sign only avoids reading most messages. Fields other than the text may match
        // too.
        var statement = new StoreStatement(
            $"""
            SELECT {Columns} FROM {fromWhere} AND {IsKept} AND (
                j.manifest IN ('{RoomWire.Edited}', '{RoomWire.Deleted}')
                OR (j.manifest = '{RoomWire.Message}'
                    AND ({store.Sql.HasBytes("j.message", "sign")} OR {store.Sql.HasBytes("j.message", "wideSign")})))
            """,
            [.. values, Oldest, ("sign", "@"u8.ToArray()), ("wideSign", "＠"u8.ToArray())]
        )
        {
            IsLookup = true,
        };
        Dictionary<long, JournalMessage> messages = [];
        HashSet<(string, long)> edited = [];
        await reader
            .RunAsync(statement, async rows =>
            {
                while (await rows.ReadAsync().ConfigureAwait(false))
                {
                    var id = rows.GetString(1);
                    var item = RoomTraits.OfId(id).HasPlainMessages ? null : ItemOf(rows);
                    if (item?.Event is ChangedEvent change)
                        edited.Add((id, change.MessageSeq));
                    else if (item?.Event is SaidEvent posted && isRelevant(posted.Text))
                        messages[rows.GetInt64(0)] = new(rows.GetInt64(0), id, item);
                }

                return true;
            })
            .ConfigureAwait(false);

        var changed = await FindAsync(edited).ConfigureAwait(false);
        foreach (var message in changed)
        {
            if (isRelevant(message.Content.Text))
                messages[message.Position] = message;
            else
                messages.Remove(message.Position);
        }

        return new MentionChanges([.. messages.Values], changed.ConvertAll(message => message.Position));
    }

    private static RoomItem? ItemOf(DbDataReader row) =>
        EventRow.At(row, 3).DecodeUnlessDamaged()?.ToItem(row.GetInt64(2));
}
