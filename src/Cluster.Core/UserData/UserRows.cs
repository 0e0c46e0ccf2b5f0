using System.Data.Common;
using System.Text;
using ActorCluster.Conferences;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.UserData;

/// <summary>An event that a user did, or a message with a reaction of theirs.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Room">Its room's key.</param>
/// <param name="Seq">Its sequence number.</param>
/// <param name="Stored">The event.</param>
/// <param name="Bytes">As the row has it.</param>
internal sealed record UserRow(long Position, string Room, long Seq, StoredEvent Stored, byte[] Bytes);

/// <summary>Finds one user's rows by reading the whole journal, a slice at a time. No index would pay for so rare a question.</summary>
internal sealed class UserRows(StoreAddress store, StoreReader reader, string user)
{
    private const int PositionsMax = 20_000;
    private const int RowsMax = 2_000;

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Also finds the events that do something to the user, such as an invitation.</summary>
    public bool AlsoAsTarget { get; init; }

    /// <summary>Leaves out messages, which are most of the journal.</summary>
    public bool SkipsMessages { get; init; }

    /// <summary>How many rows with the user's id in their bytes could not be read.</summary>
    public int Damaged { get; private set; }

    /// <summary>The user to whom an event does something; empty for none.</summary>
    public static string TargetOf(RoomEvent happened) =>
        happened switch
        {
            ManagedEvent managed => managed.Whom,
            ConferenceEvent.Did did => did.Whom,
            _ => "",
        };

    /// <summary>The next rows, and the position up to which the journal was read; null at its end.</summary>
    /// <param name="after">The position to continue after.</param>
    /// <param name="oldest">Older rows are passed over, in ticks.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    /// <exception cref="InvalidDataException">A later release wrote one of them.</exception>
    public async Task<(List<UserRow> Rows, long Reached)?> NextAsync(long after, long oldest = 0)
    {
        var ends = await reader
            .ReadAsync(
                new StoreStatement(
                    $"SELECT max(ordering) FROM (SELECT ordering FROM {_journal} WHERE ordering > @after ORDER BY ordering LIMIT {PositionsMax}) slice",
                    ("after", after)
                ),
                row => row.IsDBNull(0) ? 0 : row.GetInt64(0)
            )
            .ConfigureAwait(false);
        if (ends is not [> 0 and var last])
            return null;

        var rows = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT ordering, persistence_id, sequence_number, manifest, message FROM {_journal}
                    WHERE ordering > @after AND ordering <= @last AND created >= @oldest AND {store.Sql.HasBytes(
                        "message",
                        "user"
                    )}
                    {(SkipsMessages ? $"AND manifest <> '{RoomWire.Message}'" : "")}
                    ORDER BY ordering LIMIT {RowsMax}
                    """,
                    ("after", after),
                    ("last", last),
                    ("oldest", oldest),
                    ("user", Encoding.UTF8.GetBytes(user))
                ),
                row => (Position: row.GetInt64(0), Row: JournalSchema.IsOfARoom(row.GetString(1)) ? RowOf(row) : null)
            )
            .ConfigureAwait(false);
        return ([.. rows.Select(read => read.Row).OfType<UserRow>()], rows.Count == RowsMax ? rows[^1].Position : last);
    }

    private UserRow? RowOf(DbDataReader row)
    {
        var bytes = row.GetFieldValue<byte[]>(4);
        StoredEvent stored;
        try
        {
            stored = RoomWire.ReadEvent(row.GetString(3), bytes);
        }
        catch (InvalidProtocolBufferException)
        {
            Damaged++;
            return null;
        }

        return
            stored.Event.User == user
            || (AlsoAsTarget && TargetOf(stored.Event) == user)
            || (stored.Event is SaidEvent said && said.HasReactionOf(user))
            ? new UserRow(row.GetInt64(0), RoomJournal.RoomOf(row.GetString(1)), row.GetInt64(2), stored, bytes)
            : null;
    }
}
