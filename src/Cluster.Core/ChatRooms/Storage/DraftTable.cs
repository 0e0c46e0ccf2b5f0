using System.Data.Common;
using System.Text;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The table of drafts, which hold the text so far of streamed messages. A row is created and deleted with the events
/// that open and end its message. Thread-safe.
/// </summary>
/// <remarks>
/// Reads throw <see cref="DbException"/> if the database fails. The text is stored as bytes, since it may contain
/// U+0000.
/// </remarks>
internal sealed class DraftTable(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_draft";

    private const int RoomsListedMax = 1_000;

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // "seq" is the message's sequence number, and "version" that of its last piece; see Draft.VersionOf.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    room TEXT NOT NULL, seq BIGINT NOT NULL, user_name TEXT NOT NULL, version BIGINT NOT NULL,
                    content {store.Sql.BlobType} NOT NULL, PRIMARY KEY(room, seq))
                """,
        ];

    /// <summary>Returns the statement to commit with an event; null for none.</summary>
    /// <param name="room">The room's key.</param>
    /// <param name="roomEvent">The event.</param>
    /// <param name="seq">The event's sequence number.</param>
    /// <param name="message">
    /// If the event changes a message: that message before the change, or null if it is not stored.
    /// </param>
    public StoreStatement? StatementFor(string room, RoomEvent roomEvent, long seq, RoomEvent? message) =>
        (roomEvent, message) switch
        {
            (SaidEvent { Stream: StreamState.Open } opened, _) => new(
                $"INSERT INTO {_table}(room, seq, user_name, version, content) VALUES(@room, @seq, @user, 0, @content)",
                ("room", RoomJournal.IdOf(room)),
                ("seq", seq),
                ("user", opened.User),
                ("content", Encoding.UTF8.GetBytes(opened.Text))
            ),
            (ChangedEvent { EndsStream: true } end, _) when MayHaveDraft(message) => new(
                $"DELETE FROM {_table} WHERE room = @room AND seq = @seq",
                ("room", RoomJournal.IdOf(room)),
                ("seq", end.MessageSeq)
            ),
            _ => null,
        };

    /// <summary>
    /// Returns the statement that stores a draft. It changes nothing if a newer version is stored, or the message has
    /// ended.
    /// </summary>
    public StoreStatement Save(string room, long seq, Draft draft) =>
        new(
            $"""
            UPDATE {_table} SET version = @version, content = @content
            WHERE room = @room AND seq = @seq AND version < @version
            """,
            ("version", draft.Version),
            ("content", Encoding.UTF8.GetBytes(draft.Text)),
            ("room", RoomJournal.IdOf(room)),
            ("seq", seq)
        );

    public StoreStatement Forget(string user) => new($"DELETE FROM {_table} WHERE user_name = @user", ("user", user));

    /// <summary>
    /// Returns a message's draft; an empty list if the message is not open. If a user is given, only their own draft is
    /// returned.
    /// </summary>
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

    /// <summary>
    /// Returns the keys of up to 1,000 rooms, chosen at random, that have a message which is still being streamed.
    /// </summary>
    public Task<List<string>> RoomsAsync() =>
        reader.ReadAsync(
            new StoreStatement($"SELECT room FROM {_table} GROUP BY room ORDER BY random() LIMIT {RoomsListedMax}"),
            row => RoomJournal.RoomOf(row.GetString(0))
        );

    /// <summary>Returns the open messages of some users.</summary>
    public Task<List<(string Room, long Seq)>> OfAuthorsAsync(IEnumerable<string> users) =>
        reader.ReadAsync(
            new(
                $"SELECT room, seq FROM {_table} WHERE {store.Sql.Among("user_name", "users")}",
                ("users", store.Sql.List(users))
            ),
            row => (RoomJournal.RoomOf(row.GetString(0)), row.GetInt64(1))
        );

    private static bool MayHaveDraft(RoomEvent? message) =>
        message is null or SaidEvent { Stream: StreamState.Open } or SaidEvent { IsDeleted: true };
}
