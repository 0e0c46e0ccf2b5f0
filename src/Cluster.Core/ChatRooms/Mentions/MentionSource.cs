using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The changes to mentions that a range of journal rows contains.</summary>
/// <param name="Messages">
/// The messages that were written or edited in the range and may contain a mention, each once.
/// </param>
/// <param name="Changed">The journal positions of the messages that were edited or deleted in the range.</param>
internal sealed record MentionChanges(List<JournalMessage> Messages, List<long> Changed);

/// <summary>
/// Reads the messages that may contain mentions from the journal. Thread-safe. Calls throw <see cref="DbException"/> if
/// the database fails.
/// </summary>
internal sealed class MentionSource(
    StoreAddress store,
    StoreReader reader,
    Func<long> oldestKeptTicks,
    bool withReplies
)
{
    /// <summary>The columns of the journal row <c>j</c> that <see cref="MessageOf"/> reads.</summary>
    public const string Columns = "j.ordering, j.persistence_id, j.sequence_number, j.manifest, j.message";

    /// <summary>
    /// The SQL condition that the row <c>j</c> has not expired. It needs the parameter <see cref="Oldest"/>.
    /// </summary>
    public const string IsKept = "NOT j.deleted AND j.created >= @oldest";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>The SQL parameter <c>@oldest</c>: the time, in ticks, before which events have expired.</summary>
    public (string, object) Oldest => ("oldest", oldestKeptTicks());

    /// <summary>
    /// Reads a message from a row. Returns null for another event, and for a damaged row, which must not hide the other
    /// mentions.
    /// </summary>
    public static JournalMessage? MessageOf(DbDataReader row) =>
        ItemOf(row) is { Event: SaidEvent } item ? new JournalMessage(row.GetInt64(0), row.GetString(1), item) : null;

    /// <summary>Returns whether a message is a reply that may count as a mention, whatever its text is.</summary>
    public bool CountsAsReply(JournalMessage message) =>
        withReplies && ReplyRecipients.AppliesTo(message.Id, message.Content);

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
    public Task<MentionChanges> ChangesAsync(long position, List<EventSpan> spans, Func<string, bool> isRelevant) =>
        ChangesAsync(
            $"{JournalBacklog.Rows(store)} WHERE TRUE",
            JournalBacklog.ValuesOf(store, position, spans),
            isRelevant
        );

    /// <summary>
    /// Returns the messages with these persistence ids and sequence numbers. Other events and expired messages are
    /// omitted.
    /// </summary>
    public async Task<List<JournalMessage>> FindAsync(IReadOnlyCollection<(string Id, long Seq)> messages)
    {
        if (messages.Count == 0)
            return [];
        var rows = store.Sql.LookUp(_journal, "j", "j.persistence_id = k.id AND j.sequence_number = k.number1");
        var statement = new StoreStatement(
            $"SELECT {Columns} FROM {store.Sql.KeyRows} k {rows} WHERE {IsKept}",
            [.. store.Sql.Keys([.. messages.Select(message => new QueryKey(message.Id, message.Seq))]), Oldest]
        );
        return [.. (await reader.ReadAsync(statement, MessageOf).ConfigureAwait(false)).OfType<JournalMessage>()];
    }

    private async Task<MentionChanges> ChangesAsync(
        string fromWhere,
        (string, object)[] values,
        Func<string, bool> isRelevant
    )
    {
        // Searching the bytes for an at sign only avoids reading most messages. Fields other than the text may match
        // too.
        var orReply = withReplies ? $"OR {store.Sql.HasBytes("j.message", "replyTag")}" : "";
        var statement = new StoreStatement(
            $"""
            SELECT {Columns} FROM {fromWhere} AND {IsKept} AND (
                j.manifest IN ('{RoomWire.Edited}', '{RoomWire.Deleted}')
                OR (j.manifest = '{RoomWire.Message}'
                    AND ({store.Sql.HasBytes("j.message", "sign")} OR {store.Sql.HasBytes("j.message", "wideSign")}
                        {orReply})))
            """,
            [.. values, Oldest, ("sign", "@"u8.ToArray()), ("wideSign", "＠"u8.ToArray()), ReplyTable.ReplyTag]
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
                    else if (item?.Event is SaidEvent)
                        Keep(new(rows.GetInt64(0), id, item));
                }

                return true;
            })
            .ConfigureAwait(false);

        var changed = await FindAsync(edited).ConfigureAwait(false);
        changed.ForEach(Keep);
        return new MentionChanges([.. messages.Values], changed.ConvertAll(message => message.Position));

        void Keep(JournalMessage message)
        {
            if (isRelevant(message.Content.Text) || CountsAsReply(message))
                messages[message.Position] = message;
            else
                messages.Remove(message.Position);
        }
    }

    private static RoomItem? ItemOf(DbDataReader row) =>
        EventRow.At(row, 3).DecodeUnlessDamaged()?.ToItem(row.GetInt64(2));
}
