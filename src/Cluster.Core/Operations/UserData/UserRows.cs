using System.Data.Common;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// A journal row that concerns a user: an event that they caused, or a message that has their reaction.
/// </summary>
/// <param name="Position">The row's journal position (<c>ordering</c>).</param>
/// <param name="Room">The room's key.</param>
/// <param name="Seq">The event's sequence number.</param>
/// <param name="Stored">The decoded event.</param>
/// <param name="Bytes">The event's stored bytes.</param>
internal sealed record UserRow(long Position, string Room, long Seq, StoredEvent Stored, byte[] Bytes);

/// <summary>
/// Finds one user's rows, a slice at a time, in those parts of the journal that <see cref="UserSpans"/> lists. Not
/// thread-safe.
/// </summary>
internal sealed class UserRows(StoreAddress store, StoreReader reader, string user)
{
    private const int PositionsPerSlice = 20_000;
    private const int MaxRowsPerSlice = 2_000;

    private readonly string _journal = store.Table(JournalSchema.Journal);
    private List<(long After, long Last)>? _ranges;

    /// <summary>Whether to also find the events whose target is the user, such as an invitation.</summary>
    public bool AlsoAsTarget { get; init; }

    /// <summary>Whether to leave out messages, which make up most of the journal.</summary>
    public bool SkipsMessages { get; init; }

    /// <summary>The number of rows that contain the user's id but could not be decoded.</summary>
    public int Damaged { get; private set; }

    /// <summary>Returns the user who is the target of an event, or an empty string for none.</summary>
    public static string TargetOf(RoomEvent roomEvent) =>
        roomEvent switch
        {
            ManagedEvent managed => managed.Whom,
            ConferenceEvent.Did action => action.Whom,
            _ => "",
        };

    /// <summary>Returns the users whom an event's row concerns, possibly with repeats.</summary>
    public static IEnumerable<string> UsersOf(RoomEvent roomEvent, bool withTarget) =>
        roomEvent switch
        {
            SaidEvent { Reactions.Count: > 0 } message => message
                .Reactions.SelectMany(reaction => reaction.Users)
                .Prepend(message.User),
            _ when withTarget && TargetOf(roomEvent) is { Length: > 0 } target => [roomEvent.User, target],
            _ => [roomEvent.User],
        };

    /// <summary>
    /// Returns the user's rows in the next slice, and the position up to which the journal was read. Returns null at
    /// the end of the journal.
    /// </summary>
    /// <param name="after">The position to continue after.</param>
    /// <param name="oldest">A time in ticks. Rows that were written earlier are skipped.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    /// <exception cref="InvalidDataException">One of the rows was written by a later release.</exception>
    public async Task<(List<UserRow> Rows, long Reached)?> NextAsync(long after, long oldest = 0)
    {
        _ranges ??= await new UserSpans(store, reader).RangesOfAsync(user).ConfigureAwait(false);
        var range = _ranges.Find(next => next.Last > after);
        after = Math.Max(after, range.After);
        var ends = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT max(ordering) FROM (
                        SELECT ordering FROM {_journal} WHERE ordering > @after AND ordering <= @last
                        ORDER BY ordering LIMIT {PositionsPerSlice}
                    ) slice
                    """,
                    ("after", after),
                    ("last", range.Last)
                ),
                row => row.IsDBNull(0) ? 0 : row.GetInt64(0)
            )
            .ConfigureAwait(false);
        if (ends is not [> 0 and var last])
            return range.Last == long.MaxValue ? null : ([], range.Last);

        var containsUser = store.Sql.HasBytes("message", "user");
        var exceptMessages = SkipsMessages ? $"AND manifest <> '{RoomWire.Message}'" : "";
        var rows = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT ordering, persistence_id, sequence_number, manifest, message FROM {_journal}
                    WHERE ordering > @after AND ordering <= @last AND created >= @oldest AND {containsUser}
                    {exceptMessages}
                    ORDER BY ordering LIMIT {MaxRowsPerSlice}
                    """,
                    ("after", after),
                    ("last", last),
                    ("oldest", oldest),
                    ("user", Encoding.UTF8.GetBytes(user))
                ),
                row =>
                    (
                        Position: row.GetInt64(0),
                        Row: JournalSchema.IsOfARoom(row.GetString(1)) ? ParseIfOfUser(row) : null
                    )
            )
            .ConfigureAwait(false);
        return (
            [.. rows.Select(read => read.Row).OfType<UserRow>()],
            rows.Count == MaxRowsPerSlice ? rows[^1].Position : last
        );
    }

    private UserRow? ParseIfOfUser(DbDataReader row)
    {
        var eventRow = EventRow.At(row, 3);
        if (eventRow.DecodeUnlessDamaged() is not { } stored)
        {
            Damaged++;
            return null;
        }

        return UsersOf(stored.Event, AlsoAsTarget).Contains(user)
            ? new UserRow(
                row.GetInt64(0),
                RoomJournal.RoomOf(row.GetString(1)),
                row.GetInt64(2),
                stored,
                eventRow.Bytes
            )
            : null;
    }
}
