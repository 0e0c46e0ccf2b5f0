using System.Data.Common;
using ActorCluster.History;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Reads last messages and receipts, without loading any room's actor. Thread-safe.</summary>
internal sealed class InboxQueries(StoreAddress store, Func<long> oldestKeptTicks)
{
    private const int PreviewCharacters = 200;

    /// <summary>How many of a room's newest events are searched for a message.</summary>
    private const int LookBackMax = 1_000;

    private readonly StoreReader _reader = new(store, OwnRooms.ConnectionsMax);

    /// <summary>Returns the entries that have a last message for their user, each with that message.</summary>
    public async Task<List<OwnRoom>> WithLastMessagesAsync(IReadOnlyList<OwnRoom> entries)
    {
        const string IsReadable = $"""
            persistence_id = k.id AND sequence_number BETWEEN k.number1 AND k.number2
                AND manifest = '{RoomWire.Message}' AND NOT deleted AND created >= @oldest
            """;
        var rooms = entries.Where(entry => RoomAccess.Of(entry).IsMember).ToList();
        var keys = rooms.ConvertAll(room => new QueryKey(
            RoomJournal.IdOf(room.Room),
            Math.Max(RoomAccess.Of(room).From, room.Head - LookBackMax),
            room.Head
        ));
        var select = $"""
            SELECT k.slot, j.sequence_number, j.message FROM {store.Sql.KeyRows} k
            {store.Sql.LookUpFirst(store.Table(JournalSchema.Journal), "j", IsReadable, "sequence_number DESC", 1)}
            """;
        var statement = new StoreStatement(select, [.. store.Sql.Keys(keys), ("oldest", oldestKeptTicks())])
        {
            IsLookup = true,
        };
        return rooms.Count == 0
            ? []
            : await _reader
                .ReadAsync(statement, row =>
                    rooms[(int)row.GetInt64(0)] with
                    {
                        Last = PreviewAt(row, 2, row.GetInt64(1)),
                    }
                )
                .ConfigureAwait(false);
    }

    /// <inheritdoc cref="IRoomStore.RoommatesAsync" />
    public Task<List<string>> RoommatesAsync(string user, IReadOnlyCollection<string> others)
    {
        var members = store.Table(RoomSchema.Members);
        var select = $"""
            SELECT k.id FROM {store.Sql.KeyRows} k WHERE (
                SELECT 1 FROM {members} other WHERE other.user_name = k.id AND other.since > 0 AND (
                    SELECT 1 FROM {members} own WHERE own.user_name = @user AND own.room = other.room) IS NOT NULL
                LIMIT 1) IS NOT NULL
            """;
        var keys = store.Sql.Keys([.. others.Select(other => new QueryKey(other, 0))]);
        return _reader.ReadAsync(new(select, [.. keys, ("user", user)]) { IsLookup = true, ForcesIndex = true }, row =>
            row.GetString(0)
        );
    }

    /// <summary>
    /// Returns the members who have read since their join and the last import; none in a conversation with a block.
    /// </summary>
    public Task<List<ReadReceipt>> ReceiptsAsync(string room) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT user_name, read_to FROM {store.Table(RoomSchema.Members)}
                WHERE room = @room AND since > 0 AND read_to > since AND NOT EXISTS (
                    SELECT 1 FROM {store.Table(ImportTable.Name)} i WHERE i.room = @room AND i.head >= read_to)
                AND NOT EXISTS (
                    SELECT 1 FROM {store.Table(RoomSchema.Blocks)} b
                    WHERE {store.Sql.Among("b.user_name", "pair")} AND {store.Sql.Among("b.blocked", "pair")})
                ORDER BY user_name LIMIT {ReadReceipt.MembersMax}
                """,
                ("room", RoomJournal.IdOf(room)),
                ("pair", store.Sql.List(RoomKey.KindOf(room) == RoomKind.Direct ? RoomKey.UsersOf(room) : []))
            )
            {
                IsLookup = true,
                ForcesIndex = true,
            },
            row => new ReadReceipt(row.GetString(0), row.GetInt64(1))
        );

    /// <summary>Shortens the message in a column.</summary>
    public static RoomItem? PreviewAt(DbDataReader row, int column, long seq) =>
        PreviewOf(EventRow.At(row, RoomWire.Message, column).DecodeUnlessDamaged()?.ToItem(seq));

    public static RoomItem? PreviewOf(RoomItem? item)
    {
        if (item?.Event is not SaidEvent message)
            return null;
        var length = message.Text.EnumerateRunes().Take(PreviewCharacters).Sum(rune => rune.Utf16SequenceLength);
        return item with
        {
            Event = message with
            {
                Text = message.Text[..length],
                Data = "",
                Reactions = [],
                Files = [.. message.Files.Take(1)],
            },
        };
    }
}
