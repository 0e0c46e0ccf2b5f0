using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using ActorCluster.Upgrades;

namespace ActorCluster.Tests.Search;

public sealed class SqliteMessageSearchTests() : MessageSearchTests(new TestStore());

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresMessageSearchTests(PostgresOwnRoomsTests.Server server)
    : MessageSearchTests(new TestStore(server.Postgres.Store(PostgresServer.NewSchema()))),
        IClassFixture<PostgresOwnRoomsTests.Server>;

/// <summary>With an index of tiny segments, so that a few hundred messages take every path.</summary>
public abstract class MessageSearchTests : IAsyncLifetime
{
    private static readonly string s_private = RoomKey.Private("x8Fq");
    private static readonly string[] s_words =
    [
        "red",
        "box",
        "ledger",
        "Fußweg",
        "会議",
        "ｶﾒﾗ",
        "a",
        "%",
        "qa",
        "reddish",
        "أحمد",
        "احمد",
        "강",
        "가",
        "oﬃce",
        "fi",
    ];

    private readonly IndexSizes _sizes = new()
    {
        Small = 8,
        Full = 40,
        BytesMax = 3_000,
        BacklogMax = 60,
        ReadsMax = 25,
        SegmentsMax = 2,
        RebuildAfter = TimeSpan.FromHours(1),
    };
    private readonly TestStore _store;
    private readonly FilledJournal _journal;
    private readonly RoomJournal _rooms;
    private readonly MessageSearch _search;
    private readonly IndexTables _tables;

    private protected MessageSearchTests(TestStore store)
    {
        _store = store;
        _journal = new FilledJournal(store);
        _rooms = new RoomJournal(store.Address);
        _search = new MessageSearch(_rooms) { Sizes = _sizes };
        _tables = new IndexTables(store.Address);
    }

    public Task InitializeAsync() => _journal.AddAsync("lobby", new CreatedEvent("ann"));

    public Task DisposeAsync()
    {
        _journal.Dispose();
        _rooms.Dispose();
        _store.Address.Postgres.Dispose();
        _store.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task The_pages_of_a_search_are_all_that_a_user_may_read_and_that_matches()
    {
        var random = new Random(25);
        await _journal.AddAsync("yard", new CreatedEvent("bob"));
        await _journal.AddAsync(
            s_private,
            new CreatedEvent("bob"),
            new SaidEvent("bob", string.Join(' ', s_words)),
            new JoinedEvent("ann")
        );
        for (var round = 0; round < 25; round++)
        {
            foreach (var room in (string[])["lobby", "yard", s_private])
            {
                var messages = _journal.Rooms[room].FindAll(item => item.Event is SaidEvent { IsDeleted: false });
                await _journal.AddAsync(room, Enumerable.Range(0, random.Next(1, 12)).Select(_ => Said()));
                if (messages.Count == 0)
                    continue;
                var of = messages[random.Next(messages.Count)].Seq;
                await _journal.AddAsync(
                    room,
                    random.Next(3) == 0 ? new DeletedEvent("bob", of) : new EditedEvent("bob", of, Text())
                );
            }

            await IndexAsync(round % 4 == 0 ? _sizes with { RebuildAfter = TimeSpan.Zero } : _sizes);
            var query = new MessageQuery(Text(most: 2))
            {
                Author = random.Next(4) == 0 ? "bob" : "",
                Since = random.Next(4) == 0 ? _journal.Now - random.Next(300) : 0,
                Until = random.Next(4) == 0 ? _journal.Now - random.Next(100) : long.MaxValue,
            };
            Assert.Equal(
                Expected(query, "lobby", s_private),
                await AllPagesAsync(before => _search.InRoomsOfAsync("ann", query, before, 7))
            );
            foreach (var inRoom in (MessageQuery[])[query, new("") { ReplyTo = 3 }])
            {
                var end = _journal.Rooms[s_private].Count + 1;
                Assert.Equal(
                    Expected(inRoom, s_private),
                    await AllPagesAsync(before =>
                        _search.InRoomAsync(s_private, inRoom, before > 0 ? before : end, 3, 7)
                    )
                );
            }
        }

        Assert.InRange(Count(_tables.Segments), 5, 30);

        SaidEvent Said() =>
            new(random.Next(2) == 0 ? "ann" : "bob", Text())
            {
                Reply = random.Next(4),
                Files = random.Next(4) == 0 ? [FileOf(Text(most: 1))] : [],
            };

        string Text(int most = 5) => string.Join(' ', random.GetItems(s_words, random.Next(1, most + 1)));
    }

    [Fact]
    public async Task A_rare_word_is_found_at_once_and_without_an_index_the_result_says_that_it_is_partial()
    {
        _search.Sizes = _sizes with { SegmentsMax = 10_000 };
        await _journal.AddAsync("lobby", [new SaidEvent("ann", "the blue ledger"), .. Chatter(1_100)]);
        var query = new MessageQuery("ledger blue");

        var without = await _search.InRoomsOfAsync("ann", query, 0, 20);
        await IndexAsync(_sizes with { Full = 400 });
        var with = await _search.InRoomsOfAsync("ann", query, 0, 20);

        Assert.Equal((0, true), (without.Found.Count, without.IsPartial));
        Assert.Equal((2, 0, false), (Assert.Single(with.Found).Item.Seq, with.Before, with.IsPartial));
    }

    [Fact]
    public async Task While_the_index_is_built_the_pages_of_a_search_are_complete()
    {
        await _journal.AddAsync(
            "lobby",
            Enumerable.Range(0, 250).Select(number => new SaidEvent("ann", $"oﬃce {number % 3}"))
        );
        await _journal.AddAsync("yard", [new CreatedEvent("bob"), .. Chatter(130)]);
        _search.ExpectsIndex = true;
        await using var indexer = new SearchIndexer(_store.Address, _sizes);
        var expected = Enumerable
            .Range(0, 250)
            .Where(number => number % 3 == 1)
            .Select(number => number + 2L)
            .Reverse();

        do Assert.Equal(expected, await FindAsync("office 1"));
        while (await indexer.StepAsync(default));
    }

    [Fact]
    public async Task What_a_node_of_0_2_1_has_erased_without_an_event_leaves_the_index()
    {
        await _journal.AddAsync("lobby", [new SaidEvent("eve", "secret"), .. Chatter(90)]);
        await IndexAsync(_sizes);
        var (journal, erasures) = (_store.Address.Table("ac_journal"), _store.Address.Table("ac_erasure"));
        _store.Execute($"INSERT INTO {erasures} VALUES('eve', 1000, 0, 0, 0, '')");
        await IndexAsync(_sizes);

        _store.Execute(
            $"UPDATE {journal} SET message = (SELECT message FROM {journal} WHERE sequence_number = 3) WHERE sequence_number = 2"
        );
        _store.Execute($"UPDATE {erasures} SET done = 1");
        Assert.True(await IsListedAsync("secret"));
        Upgrade();
        await IndexAsync(_sizes);

        Assert.False(await IsListedAsync("secret"));
    }

    [Fact]
    public async Task An_erasure_that_a_node_of_0_2_1_has_taken_over_leaves_no_segment_held()
    {
        await _journal.AddAsync(
            "lobby",
            [new SaidEvent("eve", "secret"), .. Chatter(50), new SaidEvent("ann", "zebra")]
        );
        await _journal.AddAsync("lobby", Chatter(40));
        await IndexAsync(_sizes);
        await using var line = new StoreConnection(_store.Address);
        await _journal.AddAsync("lobby", new DeletedEvent("", 2));
        await line.TransactAsync(db => db.RunAllAsync(_tables.Hold(2, 60)));

        _store.Execute($"INSERT INTO {_store.Address.Table("ac_erasure")} VALUES('eve', 1000, 0, 0, 1, '')");
        Upgrade();
        await IndexAsync(_sizes);
        await _journal.AddAsync("lobby", new DeletedEvent("ann", 53));
        await IndexAsync(_sizes with { RebuildAfter = TimeSpan.Zero }); // Notes the deletion.
        await IndexAsync(_sizes);

        Assert.Equal((false, false), (await IsListedAsync("secret"), await IsListedAsync("zebra")));
    }

    [Fact]
    public async Task The_index_works_on_a_system_with_another_minus_sign()
    {
        var swedish = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        swedish.NumberFormat.NegativeSign = "\u2212";
        CultureInfo.CurrentCulture = swedish; // Until this method returns.
        await _journal.AddAsync("lobby", [new SaidEvent("ann", "needle"), .. Chatter(90)]);
        await using var line = new StoreConnection(_store.Address);

        await IndexAsync(_sizes);
        await line.TransactAsync(db => db.RunAllAsync([.. _tables.Hold(2, 3), .. _tables.ReleaseHolds]));

        Assert.Equal(1, Convert.ToInt32(_store.Execute(_tables.CountOutdated)));
        Assert.Equal([2], await FindAsync("needle"));
    }

    [Fact]
    public async Task A_message_is_found_by_the_names_of_its_files_until_it_is_deleted()
    {
        var said = new SaidEvent("ann", "as promised") { Files = [FileOf("Gro\u0308ßen.pdf"), FileOf("zebra.png")] };
        await _journal.AddAsync("lobby", said);
        Assert.Equal([2], await FindAsync("grössen.pdf"));

        await _journal.AddAsync("lobby", Chatter(100));
        await IndexAsync(_sizes);
        Assert.Equal([2], await FindAsync("zebra promised GROSSEN"));
        Assert.Empty(await FindAsync("pdfzebra"));

        await _journal.AddAsync("lobby", new DeletedEvent("ann", 2));
        Assert.Empty(await FindAsync("zebra"));
        await IndexAsync(_sizes with { RebuildAfter = TimeSpan.Zero }); // Notes the deletion.
        await IndexAsync(_sizes);
        Assert.False(await IsListedAsync("zebra"));
    }

    [Theory]
    [InlineData("deleted")]
    [InlineData("edited")]
    [InlineData("expired")]
    [InlineData("dropped")]
    public async Task No_trace_of_a_text_stays_in_the_index(string fate)
    {
        await _journal.AddAsync("lobby", [new SaidEvent("ann", "secret"), .. Chatter(50)]);
        await IndexAsync(_sizes);
        Assert.True(await IsListedAsync("secret"));

        if (fate == "expired")
            _store.Execute($"DELETE FROM {_store.Address.Table("ac_journal")} WHERE sequence_number <= 2");
        else
            await _journal.AddAsync(
                "lobby",
                fate == "edited" ? new EditedEvent("ann", 2, "public") : new DeletedEvent("ann", 2)
            );
        await using var indexer = new SearchIndexer(
            _store.Address,
            _sizes with
            {
                RebuildAfter = TimeSpan.Zero,
                CompareEvery = TimeSpan.Zero,
            }
        );
        if (fate == "dropped")
            await indexer.DropAsync(default);
        else
            for (var step = 0; step < 4; step++)
                await indexer.StepAsync(default);

        Assert.Equal(
            (false, fate == "edited", 0),
            (await IsListedAsync("secret"), await IsListedAsync("public"), Count(_tables.Edits))
        );
    }

    [Fact]
    public async Task Two_indexers_at_once_leave_a_whole_index_and_searches_go_on_meanwhile()
    {
        await _journal.AddAsync("lobby", [new SaidEvent("ann", "needle"), .. Chatter(45)]);
        await IndexAsync(_sizes);
        _search.Sizes = _sizes with { BacklogMax = 10_000, ReadsMax = 10_000, SegmentsMax = 10_000 };
        await _journal.AddAsync("lobby", Chatter(300));

        var indexing = Task.WhenAll(IndexAsync(_sizes), IndexAsync(_sizes));
        do Assert.Single((await _search.InRoomsOfAsync("ann", new("needle"), 0, 20)).Found);
        while (!indexing.IsCompleted);
        await indexing;

        await IndexAsync(_sizes);
        var segments = await _tables.ReadLiveSegmentsAsync(new StoreReader(_store.Address));
        Assert.Equal(
            segments.SkipLast(1).Select(segment => segment.Last),
            segments.Skip(1).Select(segment => segment.After)
        );
        Assert.Equal(
            (segments.Count, segments.Sum(segment => segment.Parts)),
            (Count(_tables.Segments), Count(_tables.Parts))
        );
    }

    private static IEnumerable<RoomEvent> Chatter(int count) =>
        Enumerable.Range(0, count).Select(number => new SaidEvent("ann", $"line {number}"));

    private static RoomFile FileOf(string name) => new(Guid.NewGuid().ToString("N"), name, "text/plain", 3);

    private static async Task<List<(string, long)>> AllPagesAsync(Func<long, Task<MessagePage>> read)
    {
        List<(string, long)> found = [];
        for (var before = 0L; ; )
        {
            var page = await read(before);
            Assert.False(page.IsPartial);
            found.AddRange(page.Found.Select(hit => (hit.Room, hit.Item.Seq)));
            if ((before = page.Before) == 0)
                return found;
        }
    }

    private async Task<List<long>> FindAsync(string text) =>
        (await AllPagesAsync(before => _search.InRoomsOfAsync("ann", new(text), before, 7))).ConvertAll(hit =>
            hit.Item2
        );

    private List<(string, long)> Expected(MessageQuery query, params string[] rooms) =>
        [
            .. from room in rooms
            from item in _journal.Rooms[room]
            where query.Matches(item) && (room != s_private || item.Seq >= 3)
            orderby item.AtUnixMs descending
            select (room, item.Seq),
        ];

    private void Upgrade()
    {
        foreach (
            var statement in FirstSearchIndex.Create(_store.Address).Concat(FirstSearchIndex.Retire(_store.Address))
        )
            _store.Execute(statement);
    }

    private async Task IndexAsync(IndexSizes sizes)
    {
        await using var indexer = new SearchIndexer(_store.Address, sizes);
        try
        {
            while (await indexer.StepAsync(default)) { }
        }
        catch (IndexChangedException)
        {
            // The other one goes on.
        }
    }

    private int Count(string table) => Convert.ToInt32(_store.Execute($"SELECT count(*) FROM {table}"));

    private async Task<bool> IsListedAsync(string word)
    {
        var parts = await new StoreReader(_store.Address).ReadAsync(new($"SELECT data FROM {_tables.Parts}"), row =>
            row.GetFieldValue<byte[]>(0)
        );
        return SearchKeys.Of(new MessageQuery(word)).Any(key => parts.Any(part => !Postings.Find(part, key).IsEmpty));
    }
}
