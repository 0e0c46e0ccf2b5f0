using System.Data.Common;
using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Rooms;

/// <summary>What some rows of the journal mean for mentions.</summary>
/// <param name="Messages">The messages that were written or edited there and may mention somebody, each once.</param>
/// <param name="Changed">The positions of the messages that were edited or deleted there.</param>
internal sealed record MentionChanges(List<JournalMessage> Messages, List<long> Changed);

/// <summary>Reads the journal for mentions. Thread-safe. Calls throw <see cref="DbException"/> if the database fails.</summary>
internal sealed class MentionSource(StoreAddress store, StoreReader reader, Func<long> oldest)
{
    /// <summary>What <see cref="MessageOf"/> reads of the journal's row <c>j</c>.</summary>
    public const string Columns = "j.ordering, j.persistence_id, j.sequence_number, j.manifest, j.message";

    /// <summary>The condition that the row <c>j</c> has not expired, which takes <see cref="Oldest"/>.</summary>
    public const string IsKept = "NOT j.deleted AND j.created >= @oldest";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    public (string, object) Oldest => ("oldest", oldest());

    /// <summary>Null for another event, and for a damaged row, which must not hide the other mentions.</summary>
    public static JournalMessage? MessageOf(DbDataReader row) => ItemOf(row) is { Event: SaidEvent } item
        ? new JournalMessage(row.GetInt64(0), row.GetString(1), item)
        : null;

    /// <summary>Of a range of positions.</summary>
    public Task<MentionChanges> ChangesAsync(long after, long last) => ChangesAsync(
        $"{_journal} j WHERE j.ordering > @after AND j.ordering <= @last", [("after", after), ("last", last)], MentionParser.HasSign);

    /// <summary>Of what some rooms have after a position.</summary>
    /// <param name="position">Rows up to it are passed over.</param>
    /// <param name="rooms">So are each room's events up to a sequence number.</param>
    /// <param name="matters">Chooses the messages by their text.</param>
    public Task<MentionChanges> ChangesAsync(long position, IEnumerable<(string Id, long After)> rooms, Func<string, bool> matters)
    {
        // Backwards from the room's head, which is near. The sum keeps the database from using the index of positions.
        var start = $"""
            coalesce((
                SELECT sequence_number FROM {_journal}
                WHERE persistence_id = w.id AND sequence_number > w.after_seq AND ordering + 0 <= @position
                ORDER BY sequence_number DESC LIMIT 1), w.after_seq)
            """;
        var rows = store.Sql.LookUp(_journal, "j", $"j.persistence_id = w.id AND j.sequence_number > {start}");
        return ChangesAsync($"{Wanted} {rows} WHERE TRUE", [("position", position), WantedOf(rooms)], matters);
    }

    /// <summary>The table <c>w(id, after_seq)</c>, which takes <see cref="WantedOf"/>.</summary>
    public string Wanted =>
        $"(SELECT value->>0 AS id, CAST(value->>1 AS BIGINT) AS after_seq FROM {store.Sql.JsonElements("wanted")}) w";

    public static (string, object) WantedOf(IEnumerable<(string Id, long Seq)> rooms) =>
        ("wanted", MentionTables.Json(rooms.Select(room => new JsonArray(room.Id, room.Seq))));

    /// <summary>Some events by room and sequence number, as far as they are messages and are kept.</summary>
    public async Task<List<JournalMessage>> FindAsync(IReadOnlyCollection<(string Id, long Seq)> messages)
    {
        if (messages.Count == 0) return [];
        var rows = store.Sql.LookUp(_journal, "j", "j.persistence_id = w.id AND j.sequence_number = w.after_seq");
        var statement = new StoreStatement($"SELECT {Columns} FROM {Wanted} {rows} WHERE {IsKept}", WantedOf(messages), Oldest);
        return [.. (await reader.ReadAsync(statement, MessageOf).ConfigureAwait(false)).OfType<JournalMessage>()];
    }

    private async Task<MentionChanges> ChangesAsync(string fromWhere, (string, object)[] values, Func<string, bool> matters)
    {
        // The test of the bytes only spares reading most messages; other fields than the text may have them too.
        var statement = new StoreStatement(
            $"""
            SELECT {Columns} FROM {fromWhere} AND {IsKept} AND (
                j.manifest IN ('{RoomWire.Edited}', '{RoomWire.Deleted}')
                OR (j.manifest = '{RoomWire.Message}'
                    AND ({store.Sql.HasBytes("j.message", "sign")} OR {store.Sql.HasBytes("j.message", "wideSign")})))
            """,
            [.. values, Oldest, ("sign", "@"u8.ToArray()), ("wideSign", "＠"u8.ToArray())]);
        Dictionary<long, JournalMessage> messages = [];
        HashSet<(string, long)> edited = [];
        await reader.RunAsync(statement, async rows =>
        {
            while (await rows.ReadAsync().ConfigureAwait(false))
            {
                var id = rows.GetString(1);
                var item = ConferenceKey.Is(RoomJournal.RoomOf(id)) ? null : ItemOf(rows);
                if (item?.Event is ChangedEvent change) edited.Add((id, change.Of));
                else if (item?.Event is SaidEvent said && matters(said.Text)) messages[rows.GetInt64(0)] = new(rows.GetInt64(0), id, item);
            }

            return true;
        }).ConfigureAwait(false);

        var changed = await FindAsync(edited).ConfigureAwait(false);
        foreach (var message in changed)
        {
            if (matters(message.Said.Text)) messages[message.Position] = message;
            else messages.Remove(message.Position);
        }

        return new MentionChanges([.. messages.Values], changed.ConvertAll(message => message.Position));
    }

    private static RoomItem? ItemOf(DbDataReader row)
    {
        try
        {
            return RoomWire.ReadEvent(row.GetString(3), row.GetFieldValue<byte[]>(4)).ToItem(row.GetInt64(2));
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }
}
