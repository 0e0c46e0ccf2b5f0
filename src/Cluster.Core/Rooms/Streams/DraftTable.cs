using System.Data.Common;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>The stored drafts. A row is made and deleted with the events that open and end its message. Thread-safe.</summary>
/// <remarks>Reads throw <see cref="DbException"/> if the database fails. The text is kept as bytes, since it may have U+0000.</remarks>
internal sealed class DraftTable(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_draft";

    private const int RoomsListedMax = 1_000;

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    room TEXT NOT NULL, seq BIGINT NOT NULL, user_name TEXT NOT NULL, version BIGINT NOT NULL,
                    content {store.Sql.BlobType} NOT NULL, PRIMARY KEY(room, seq))
                """,
        ];

    /// <summary>The statement that goes with an event; null for none.</summary>
    /// <param name="room">The room's key.</param>
    /// <param name="happened">The event.</param>
    /// <param name="seq">Its sequence number.</param>
    /// <param name="message">With a change: the message before it.</param>
    public StoreStatement? With(string room, RoomEvent happened, long seq, RoomEvent? message) =>
        (happened, message) switch
        {
            (SaidEvent { Stream: StreamState.Open } said, _) => new(
                $"INSERT INTO {_table} VALUES(@room, @seq, @user, 0, @content)",
                ("room", RoomJournal.IdOf(room)),
                ("seq", seq),
                ("user", said.User),
                ("content", Encoding.UTF8.GetBytes(said.Text))
            ),
            (
                ChangedEvent { EndsStream: true },
                null
                    or SaidEvent { Stream: StreamState.Open }
                    or SaidEvent { IsDeleted: true }
            ) => new(
                $"DELETE FROM {_table} WHERE room = @room AND seq = @seq",
                ("room", RoomJournal.IdOf(room)),
                ("seq", ((ChangedEvent)happened).Of)
            ),
            _ => null,
        };

    /// <summary>It changes nothing if it comes late, also after the message's end.</summary>
    public StoreStatement Save(string room, long seq, Draft draft) =>
        new(
            $"UPDATE {_table} SET version = @version, content = @content WHERE room = @room AND seq = @seq AND version < @version",
            ("version", draft.Version),
            ("content", Encoding.UTF8.GetBytes(draft.Text)),
            ("room", RoomJournal.IdOf(room)),
            ("seq", seq)
        );

    public StoreStatement Forget(string user) => new($"DELETE FROM {_table} WHERE user_name = @user", ("user", user));

    /// <summary>One draft, or none if the message is not open. With a user, only their own.</summary>
    public Task<List<Draft>> FindAsync(string room, long seq, string user = "") =>
        reader.ReadAsync(
            new StoreStatement(
                $"SELECT version, content FROM {_table} WHERE room = @room AND seq = @seq AND @user IN ('', user_name)",
                ("room", RoomJournal.IdOf(room)),
                ("seq", seq),
                ("user", user)
            ),
            row => new Draft(row.GetInt64(0), Encoding.UTF8.GetString(row.GetFieldValue<byte[]>(1)))
        );

    /// <summary>The keys of rooms that have an open message.</summary>
    public Task<List<string>> RoomsAsync() =>
        reader.ReadAsync(
            new StoreStatement($"SELECT room FROM {_table} GROUP BY room ORDER BY random() LIMIT {RoomsListedMax}"),
            row => RoomJournal.RoomOf(row.GetString(0))
        );
}
