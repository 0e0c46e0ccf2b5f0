using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// Records which users occur in each span of journal positions, so that an export or erasure can skip the other spans.
/// It may list too many spans for a user, but never too few.
/// </summary>
/// <remarks>
/// A row has the concatenated four-byte hashes of some users of one span. Rows are spread over buckets by those hashes,
/// so a lookup reads a small part of the table, and a write appends in only a few places. This is a stored format.
/// Calls throw <see cref="DbException"/> if the database is unavailable.
/// </remarks>
internal sealed class UserSpans(StoreAddress store, StoreReader reader)
{
    /// <summary>The number of positions in a span.</summary>
    public const int Size = 16_384;

    private const int Buckets = 64;

    /// <summary>The bucket of the spans with a damaged row, which may be anybody's.</summary>
    private const int Anybody = Buckets;

    /// <summary>With more unprocessed positions, no span is skipped.</summary>
    private const int BacklogMax = 16 * Size;

    private const string Name = "ac_user_span";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    public string Table { get; } = store.Table(Name);

    public JournalProgress Progress { get; } = ProgressOf(store);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    bucket INTEGER NOT NULL, span BIGINT NOT NULL, batch BIGINT NOT NULL,
                    users {store.Sql.BlobType} NOT NULL, PRIMARY KEY(bucket, span, batch))
                """,
            .. ProgressOf(store).Statements,
        ];

    public static long SpanOf(long position) => (position - 1) / Size;

    /// <summary>Returns the statements that record users in spans. A null user stands for a damaged row.</summary>
    public IEnumerable<StoreStatement> Add(IEnumerable<(long Span, string? User)> found, long batch) =>
        found
            .Select(one => (one.Span, Key: one.User is null ? (Bucket: Anybody, Hash: []) : KeyOf(one.User)))
            .GroupBy(one => (one.Key.Bucket, one.Span), one => one.Key.Hash)
            .Select(row => new StoreStatement(
                $"""
                INSERT INTO {Table}(bucket, span, batch, users)
                VALUES(@bucket, @span, @batch, @users)
                ON CONFLICT DO NOTHING
                """,
                ("bucket", row.Key.Bucket),
                ("span", row.Key.Span),
                ("batch", batch),
                ("users", row.SelectMany(hash => hash).ToArray())
            ));

    /// <summary>
    /// Returns the ascending ranges of positions outside which no row concerns a user. The last range has no end.
    /// </summary>
    public async Task<List<(long After, long Last)>> RangesOfAsync(string user)
    {
        var state = new StoreStatement(
            $"SELECT {Progress.Position}, (SELECT coalesce(max(ordering), 0) FROM {_journal})"
        );
        var (done, head) = (
            await reader.ReadAsync(state, row => (row.GetInt64(0), row.GetInt64(1))).ConfigureAwait(false)
        )[0];
        if (done == 0 || head - done > BacklogMax)
            return [(0, long.MaxValue)];

        var (bucket, hash) = KeyOf(user);
        var recorded = new StoreStatement(
            $"""
            SELECT span FROM {Table} WHERE bucket = @bucket AND {store.Sql.HasBytes("users", "hash")}
            UNION SELECT span FROM {Table} WHERE bucket = {Anybody}
            """,
            ("bucket", bucket),
            ("hash", hash)
        );
        var spans = await reader.ReadAsync(recorded, row => row.GetInt64(0)).ConfigureAwait(false);
        var reactions = await ReadReactionsAsync(user, done).ConfigureAwait(false);
        spans.AddRange((await SpansOfMessagesAsync(reactions).ConfigureAwait(false)).Select(found => found.Span));
        var open = SpanOf(done);
        return
        [
            .. spans.Where(span => span < open).Distinct().Order().Select(span => (span * Size, (span + 1) * Size)),
            (open * Size, long.MaxValue),
        ];
    }

    /// <summary>A reaction also puts its user into the row of its message, which may be in a much older span.</summary>
    public async Task<List<(long Span, string? User)>> SpansOfMessagesAsync(
        IEnumerable<(string Id, ReactedEvent Reaction)> reactions
    )
    {
        var rows = new MessageRows(store, reader);
        List<(long, string?)> found = [];
        foreach (var room in reactions.GroupBy(one => one.Id, one => one.Reaction))
        {
            var users = room.ToLookup(reaction => reaction.MessageSeq, reaction => reaction.User);
            var messages = await rows.PositionsAsync(room.Key, users.Select(of => of.Key)).ConfigureAwait(false);
            found.AddRange(
                messages.SelectMany(
                    message => users[message.Seq],
                    (message, user) => (SpanOf(message.Position), (string?)user)
                )
            );
        }

        return found;
    }

    private static JournalProgress ProgressOf(StoreAddress store) => new(store, "ac_user_span_state");

    private static (int Bucket, byte[] Hash) KeyOf(string user)
    {
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(user));
        return (digest[4] % Buckets, digest[..4]);
    }

    private async Task<List<(string Id, ReactedEvent Reaction)>> ReadReactionsAsync(string user, long after)
    {
        var select = new StoreStatement(
            $"""
            SELECT persistence_id, manifest, message FROM {_journal}
            WHERE ordering > @after AND manifest = '{RoomWire.Reacted}' AND {store.Sql.HasBytes("message", "user")}
            """,
            ("after", after),
            ("user", Encoding.UTF8.GetBytes(user))
        );
        var rows = await reader
            .ReadAsync(select, row => (Id: row.GetString(0), Row: EventRow.At(row, 1)))
            .ConfigureAwait(false);
        return
        [
            .. from row in rows
            where JournalSchema.IsOfARoom(row.Id)
            let reaction = row.Row.DecodeUnlessDamaged()?.Event as ReactedEvent
            where reaction?.User == user
            select (row.Id, reaction),
        ];
    }
}
