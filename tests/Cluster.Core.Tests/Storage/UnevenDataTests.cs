using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.History;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>
/// Counts the pages that queries touch in a database with one very large room and one user in very many rooms, and
/// again on ten times that data. The test's output has the counts.
/// </summary>
public sealed class UnevenDataTests(ITestOutputHelper output)
{
    private const string Hall = "hall";
    private const string Busy = "busy";

    private static readonly RoomEntry s_message = new(
        1_000_000,
        DateTimeOffset.UnixEpoch,
        RoomEntryKind.Said,
        "ann",
        "Hello"
    );

    private static readonly Query[] s_queries =
    [
        new("RoomsOfAsync: a short list", (s, _) => Count(s.RoomsOfAsync("user1", new(WithLast: true)))),
        new("RoomsOfAsync: one entry of a long list", (s, _) => Count(s.RoomsOfAsync("bot", new(Room: "7")))),
        new("RoomsForClientAsync: one of many invitations", (s, _) =>
            Count(s.RoomsForClientAsync("star", new(Room: "7")))
        ),
        new("RoomsOfAsync: a page of a long list", (s, _) => Count(s.RoomsOfAsync("bot", new())))
        {
            Grows = "The order of activity needs the newest event of each room.",
        },
        new("RoomsOfAsync: many unread mentions", (s, _) => Count(s.RoomsOfAsync("famous", new())))
        {
            Grows = "Their number is exact.",
        },
        new("MentionsOfAsync", async (s, _) =>
            (await s.MentionsOfAsync("famous", long.MaxValue, 20, null)).Messages.Count
        ),
        new("MembershipsAsync", (s, _) => Count(s.MembershipsAsync("bot", [("7", 0)]))),
        new("BlockedByAsync", (s, _) => Count(s.BlockedByAsync("star", "user7"))),
        new("BlockersOfAsync", (s, _) => Count(s.BlockersOfAsync("user7"))),
        new("RoommatesAsync", (s, _) => Count(s.RoommatesAsync("user7", ["user8", "nobody"]))),
        new("ClaimsAsync", (s, _) => Count(s.ClaimsAsync("user7"))),
        new("BlockedInvitationAsync", (s, _) => Count(s.BlockedInvitationAsync("star", "7"))) { FindsNothing = true },
        new("InvitersAsync", (s, _) => Count(s.InvitersAsync("star", "7"))) { FindsNothing = true },
        new("ReadAsync", (s, _) => Count(s.ReadAsync(Hall, 100, 50))),
        new("ReadCurrentAsync", (s, _) => Count(s.ReadCurrentAsync(Hall, 100, 50))),
        new("MessagesAsync: behind many other events", async (s, _) =>
            await Count(s.MessagesAsync(Busy, 0, (await s.DescribeAsync(Busy))![0].Head, 20, newest: true))
        ),
        new("WithLastMessagesAsync", async (s, _) =>
            await Count(s.WithLastMessagesAsync((await s.RoomsOfAsync("user1", new()))!))
        ),
        new("WithVisibleLastAsync", async (s, j) =>
            await Count(
                s.WithVisibleLastAsync(
                    "user4",
                    (await j.Lists.ListAsync("user4", withLast: true)).ConvertAll(room => room.Entry)
                )
            )
        ),
        new("RoomsOfAsync: many unread messages of a blocked user", (s, _) => Count(s.RoomsOfAsync("user4", new())))
        {
            Grows = "Each unread message is examined, up to a limit.",
        },
        new("ThreadsAsync", (s, _) => Count(s.ThreadsAsync(Hall, [100], 200))) { FindsNothing = true },
        new("DraftAsync", (s, _) => Count(s.DraftAsync(Hall, 100, "ann"))) { FindsNothing = true },
        new("BearersOfNameAsync", (s, _) => Count(s.BearersOfNameAsync("user 7"))),
        new("BannedAsync", (s, _) => Count(s.BannedAsync("7"))) { FindsNothing = true },
        new("UserIdSourceAsync", (s, _) => Count(s.UserIdSourceAsync("sub"))) { FindsNothing = true },
        new("DisplayNamesAsync", (s, _) => Count(s.DisplayNamesAsync(["user7"]))),
        new("SuccessorsAsync", (s, _) => Count(s.SuccessorsAsync(["U7"]))),
        new("MembersAsync", (s, _) => Count(s.MembersAsync(Hall, "", 5))),
        new("ReceiptsAsync", (s, _) => Count(s.ReceiptsAsync(Hall))),
        new("DescribeAsync", (s, _) => Count(s.DescribeAsync(Hall))),
        new("ListAsync", (s, _) => Count(s.ListAsync("", 20))),
        new("ListPublicAsync", (s, _) => Count(s.ListPublicAsync("7", 20))),
        new("ListPublicAsync: 250 rooms, of which one has a text", (s, _) =>
            Count(s.ListPublicAsync("7", 250, room => room.Room == "70"))
        ),
        new("the recipients of a notice", async (_, j) =>
            (await j.Choices.WantingAsync(Hall, s_message, ["user3"], only: null)).Count
        ),
        new("the heads of a job queue with parts", async (_, j) =>
        {
            await using var connection = new StoreConnection(j.Store);
            return (
                await connection.ReadAsync(db => new JobQueue(j.Store, db).ReadAsync([new("answer", "bot")], 8))
            ).Count;
        }) { Grows = "Each waiting user gets a turn, wherever their job is in the queue." },
    ];

    [Fact]
    public void Each_query_of_the_room_store_is_counted()
    {
        var reads = typeof(IRoomStore)
            .GetMethods()
            .Where(method => !method.IsSpecialName && method.ReturnType != typeof(Task<bool>))
            .Select(method => method.Name);

        Assert.Empty(reads.Except(s_queries.Select(query => query.Name.Split(':')[0])));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task No_query_works_much_more_on_ten_times_the_data_without_a_reason()
    {
        using var server = new PostgresServer();
        server.Restart("autovacuum=off", "shared_preload_libraries=pg_stat_statements");
        server.Execute("CREATE EXTENSION pg_stat_statements");

        var (small, large) = (await CountPagesAsync(server, 2_000), await CountPagesAsync(server, 20_000));

        foreach (var query in s_queries)
            output.WriteLine($"{query.Name}: {small[query]} pages, then {large[query]}. {query.Grows}");
        // An index may get one more level.
        var grown = s_queries.Where(query => large[query] > ((query.Grows is null ? 1.5 : 15) * small[query]) + 2);
        Assert.Empty(grown.Select(query => query.Name));
    }

    private static async Task<int> Count<T>(Task<IReadOnlyList<T>?> rows) => (await rows)!.Count;

    private static async Task FillAsync(TestStore store, int size)
    {
        var at = store.Address;
        string[] tables =
        [
            .. JobSchema.Statements(at),
            .. JobSchema.ForTurns(at),
            .. DraftTable.Statements(at),
            .. ImportTable.Statements(at),
            .. ImportTable.ByRoom(at),
            .. new ReplyTable(at).Statements,
        ];
        store.Execute(string.Join(';', tables));
        using var filled = new FilledJournal(store);
        await filled.AddAsync(Hall, Enumerable.Range(0, size).Select(n => new SaidEvent("ann", $"Message {n}")));
        await filled.AddAsync(Busy, Enumerable.Repeat(new SaidEvent("ann", "Hello"), 50));
        await filled.AddAsync(Busy, Enumerable.Repeat(new LeftEvent("ann"), size));
        store.Execute(
            $"""
            SET search_path = {store.Address.Schema};
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, manifest, message)
                SELECT 'room/' || n, 1, FALSE, created, manifest, message
                FROM generate_series(1, {size}) n, ac_journal WHERE ordering = 1;
            INSERT INTO ac_member SELECT 'user' || n, 'room/{Hall}', 1, 0, 2 FROM generate_series(1, {size}) n;
            INSERT INTO ac_member SELECT 'bot', 'room/' || n, 1, 0, 0 FROM generate_series(1, {size}) n;
            INSERT INTO ac_member SELECT 'star', 'room/' || n, 0, 0, 1 FROM generate_series(1, {size}) n;
            INSERT INTO ac_member VALUES('famous', 'room/{Hall}', 1, 0, 2);
            INSERT INTO ac_mention SELECT ordering, 'famous', persistence_id, sequence_number, sequence_number, 'ann'
                FROM ac_journal WHERE persistence_id = 'room/{Hall}';
            INSERT INTO ac_block SELECT 'star', 'user' || n FROM generate_series(1, 20) n;
            INSERT INTO ac_block VALUES('user4', 'ann');
            INSERT INTO ac_block SELECT 'shy', 'other' || n FROM generate_series(1, {size}) n;
            INSERT INTO ac_import SELECT 'slack', 'room/' || n, 0, 1, 1, 1 FROM generate_series(1, {size}) n;
            INSERT INTO ac_former_id SELECT 'late' || n, 'U' || n FROM generate_series(1, {size}) n;
            INSERT INTO ac_claims SELECT 'user' || n, 'data' FROM generate_series(1, {size}) n;
            INSERT INTO ac_display_name SELECT 'user' || n, 'User ' || n FROM generate_series(1, {size}) n;
            INSERT INTO ac_notify VALUES('room/{Hall}', 'user2', {(int)NotifyLevel.All}, 0);
            INSERT INTO ac_job(id, kind, state, since, due, trace, input)
                SELECT n, 'answer', 'Queued', n, n, '', '' FROM generate_series(1, {size}) n;
            INSERT INTO ac_job_owner SELECT n, 'bot', n / 100 FROM generate_series(1, {size}) n;
            UPDATE {new MentionTables(at).Progress.Table} SET position = (SELECT max(ordering) FROM ac_journal);
            UPDATE {new UncountedTable(at).Progress.Table} SET position = (SELECT max(ordering) FROM ac_journal);
            UPDATE {new ReplyTable(at).Progress.Table} SET position = (SELECT max(ordering) FROM ac_journal);
            ANALYZE
            """
        );
    }

    private static async Task<Dictionary<Query, long>> CountPagesAsync(PostgresServer server, int size)
    {
        using var store = new TestStore(server.Store($"size{size}"));
        await FillAsync(store, size);
        using var journal = new RoomJournal(store.Address, blocksHide: true);
        var rooms = new RoomStore(new Serving(), journal, _ => { });
        Dictionary<Query, long> pages = [];
        foreach (var query in s_queries)
        {
            Assert.True(await query.Run(rooms, journal) > 0 || query.FindsNothing, $"{query.Name} has found nothing.");
            server.Execute("SELECT pg_stat_statements_reset()");
            await query.Run(rooms, journal);
            pages[query] = (long)
                server.Execute(
                    "SELECT CAST(sum(shared_blks_hit + shared_blks_read) AS BIGINT) FROM pg_stat_statements "
                        + $"WHERE query LIKE '%size{size}%'"
                )!;
        }

        return pages;
    }

    private sealed record Query(string Name, Func<IRoomStore, RoomJournal, Task<int>> Run)
    {
        /// <summary>Why its work grows with the data; null if it must not.</summary>
        public string? Grows { get; init; }

        public bool FindsNothing { get; init; }
    }

    private sealed class Serving : INodeView
    {
        public HostState State => HostState.Serving;

        public ImmutableArray<ChatNode> Nodes => [];
    }
}
