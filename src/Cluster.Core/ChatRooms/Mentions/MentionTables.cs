using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The tables of mentions, and the statements that change them. The tables hold no message text.</summary>
internal sealed class MentionTables(StoreAddress store)
{
    public const string Name = "ac_mention";

    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _members = store.Table(RoomSchema.Members);
    private readonly string _blocks = store.Table(RoomSchema.Blocks);

    /// <summary>
    /// The table with a row for each message and mentioned user. <c>position</c> is the message's position in the
    /// journal, <c>room</c> its persistence id, <c>seq</c> its sequence number, and <c>written_at</c> the sequence
    /// number of the event that last set its text.
    /// </summary>
    public string Mentions { get; } = store.Table(Name);

    public JournalProgress Progress { get; } = new(store, "ac_mention_state");

    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {Mentions}(
                    position BIGINT NOT NULL, user_name TEXT NOT NULL, room TEXT NOT NULL, seq BIGINT NOT NULL,
                    written_at BIGINT NOT NULL, author TEXT NOT NULL, PRIMARY KEY(position, user_name))
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_user ON {Mentions}(user_name, position)",
            $"CREATE INDEX IF NOT EXISTS {Name}_room ON {Mentions}(user_name, room, seq)",
            .. Progress.Statements,
        ];

    /// <summary>The SQL condition that the mention <c>m</c> was written during the user's current membership.</summary>
    public string IsOfMembership =>
        $"(SELECT since FROM {_members} WHERE user_name = m.user_name AND room = m.room) BETWEEN 1 AND m.written_at";

    /// <summary>The SQL condition that a user has not blocked an author.</summary>
    public string IsNotBlocked(string user, string author) =>
        $"NOT EXISTS (SELECT 1 FROM {_blocks} b WHERE b.user_name = {user} AND b.blocked = {author})";

    /// <summary>
    /// The SQL expression for the positions of the unread mentions of the member <c>m</c>, separated by spaces.
    /// </summary>
    /// <param name="firstKept">The expression for the first event that has not expired.</param>
    public string UnreadOfMember(string firstKept) =>
        $"""
            (SELECT coalesce({store.Sql.Concatenate}(CAST(n.position AS TEXT), ' '), '') FROM {Mentions} n
                WHERE n.user_name = m.user_name AND n.room = m.room AND n.seq > m.read_to AND n.seq + 0 >= {firstKept}
                    AND {IsNotBlocked("n.user_name", "n.author")})
            """;

    /// <summary>Serializes rows as one parameter for <see cref="SqlDialect.JsonElements"/>.</summary>
    public static string Json(IEnumerable<JsonArray> rows) => new JsonArray([.. rows]).ToJsonString();

    /// <summary>Returns the statements of one commit that stores a batch and advances the position.</summary>
    /// <param name="range">The rows of the batch.</param>
    /// <param name="nextToken">A random number.</param>
    /// <param name="changed">The positions of messages whose stored mentions are outdated.</param>
    /// <param name="found">The new mentions.</param>
    public IEnumerable<StoreStatement> Advance(
        JournalRange range,
        long nextToken,
        IReadOnlyCollection<long> changed,
        IReadOnlyCollection<Mention> found
    )
    {
        (string, object) next = ("next", nextToken);
        var hasWon = Progress.HasAdvanced;
        yield return Progress.Advance(range, nextToken);
        if (changed.Count > 0)
            yield return new(
                $"DELETE FROM {Mentions} WHERE position IN ({string.Join(',', changed)}) AND {hasWon}",
                next
            );
        if (found.Count == 0)
            yield break;
        yield return new(
            $"""
            INSERT INTO {Mentions}(position, user_name, room, seq, written_at, author)
            SELECT CAST(value->>0 AS BIGINT), value->>1, value->>2,
                CAST(value->>3 AS BIGINT), CAST(value->>4 AS BIGINT), value->>5
            FROM {store.Sql.JsonElements("rows")}
            WHERE {hasWon}
            ON CONFLICT DO NOTHING
            """,
            ("rows", Json(found.Select(RowOf))),
            next
        );
    }

    /// <summary>
    /// The SQL condition that the row <c>m</c> is obsolete: its message has expired, or its user has left.
    /// </summary>
    public string IsObsolete =>
        $"""
            NOT (coalesce({IsOfMembership}, FALSE)
                AND coalesce((SELECT NOT deleted FROM {_journal} WHERE ordering = m.position), FALSE))
            """;

    /// <summary>
    /// Deletes the mentions of a user and by that user, and fences off a batch in progress that may still contain some.
    /// </summary>
    public StoreStatement[] Forget(string user) =>
        [Progress.FenceOff(), new($"DELETE FROM {Mentions} WHERE user_name = @user OR author = @user", ("user", user))];

    private static JsonArray RowOf(Mention mention)
    {
        var message = mention.Message;
        return new JsonArray(
            message.Position,
            mention.User,
            message.Id,
            message.Item.Seq,
            message.TextSeq,
            message.Content.User
        );
    }
}
