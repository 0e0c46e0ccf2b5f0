using ActorCluster.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Persistence;

public sealed class SqliteWriterTests : StoreWriterTests
{
    public SqliteWriterTests()
        : base(new TestStore()) { }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Writers_of_one_file_take_turns()
    {
        using IStoreWriter one = new SqliteWriter(Store.Address),
            other = new SqliteWriter(Store.Address);
        var written = new int[2];
        await Task.WhenAll(Task.Run(() => WriteAsync(one, 0)), Task.Run(() => WriteAsync(other, 1)));

        // Each has written much before the other one was through.
        async Task WriteAsync(IStoreWriter writer, int who)
        {
            for (var seq = 1; seq <= 200; seq++)
            {
                await writer.WriteAsync(Events($"entity-{who}", seq, 1));
                Volatile.Write(ref written[who], seq);
            }
            Assert.InRange(Volatile.Read(ref written[1 - who]), 50, 200);
        }
    }
}

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresWriterTests(PostgresWriterTests.Server server)
    : StoreWriterTests(new TestStore(server.Postgres.Store(PostgresServer.NewSchema()))),
        IClassFixture<PostgresWriterTests.Server>
{
    public sealed class Server : IDisposable
    {
        public PostgresServer Postgres { get; } = new();

        public void Dispose() => Postgres.Dispose();
    }
}

/// <summary>What holds for both databases.</summary>
public abstract class StoreWriterTests : IDisposable
{
    private protected StoreWriterTests(TestStore store)
    {
        Store = store;
        Writer = IStoreWriter.For(store.Address);
    }

    private protected TestStore Store { get; }

    private protected IStoreWriter Writer { get; }

    [Fact]
    public async Task Of_many_that_share_a_commit_one_that_conflicts_fails_alone()
    {
        await Writer.WriteAsync(Events("b", 1, 2));
        var writes = new[] { Events("a", 1, 3), Events("b", 2, 2), Events("c", 1, 1), Events("d", 4, 1) };
        var done = writes.Select(Writer.WriteAsync).ToArray();
        await Task.WhenAll(done[0], done[2]);
        await Assert.ThrowsAsync<JournalConflictException>(() => done[1]); // Its second number is taken.
        await Assert.ThrowsAsync<JournalConflictException>(() => done[3]); // The third is missing.
        Assert.Equal("a1 a2 a3 b1 b2 c1", Rows());
    }

    [Fact]
    public async Task Events_that_need_not_follow_on_leave_a_gap()
    {
        await Writer.WriteAsync(
            new EventsWork("a", [new JournalEntry(5, 1, "m", [])], requiresPredecessor: false, default)
        );
        Assert.Equal("a5", Rows());
    }

    [Fact]
    public async Task A_store_that_fails_is_told_and_the_next_write_succeeds()
    {
        Store.Execute($"ALTER TABLE {Store.Address.Table(JournalSchema.Journal)} RENAME TO away");
        await Assert.ThrowsAnyAsync<System.Data.Common.DbException>(() => Writer.WriteAsync(Events("a", 1, 1)));
        Store.Execute($"ALTER TABLE {Store.Address.Table("away")} RENAME TO {JournalSchema.Journal}");
        await Writer.WriteAsync(Events("a", 1, 1));
        Assert.Equal("a1", Rows());
    }

    [Fact]
    public async Task Tags_are_written_with_their_events_or_not_at_all()
    {
        var tagged = new EventsWork(
            "a",
            [
                new JournalEntry(1, 1, "m", [], ["red", "blue"]),
                new JournalEntry(2, 1, "m", []),
                new JournalEntry(3, 1, "m", [], ["red"]),
            ],
            true,
            default
        );
        await Writer.WriteAsync(tagged);
        await Assert.ThrowsAsync<JournalConflictException>(() =>
            Writer.WriteAsync(
                new EventsWork(
                    "a",
                    [new JournalEntry(4, 1, "m", [], ["red"]), new JournalEntry(3, 1, "m", [])],
                    true,
                    default
                )
            )
        );
        Assert.Equal(
            3L,
            Store.Execute(
                $"SELECT count(*) FROM {Store.Address.Table(JournalSchema.Tags)} t JOIN {Store.Address.Table(JournalSchema.Journal)} j ON j.ordering = t.ordering_id AND j.sequence_number = t.sequence_nr"
            )
        );
        Assert.Equal(3L, Store.Execute($"SELECT count(*) FROM {Store.Address.Table(JournalSchema.Tags)}"));
    }

    [Fact]
    public async Task A_statement_shares_the_commits()
    {
        await Task.WhenAll(
            Writer.WriteAsync(Events("a", 1, 1)),
            Writer.WriteAsync(
                new StatementWork(
                    $"INSERT INTO {Store.Address.Table(JournalSchema.Tags)} VALUES(@one, @tag, 'a', 1)",
                    [("one", 1L), ("tag", "t")],
                    default
                )
            )
        );
        Assert.Equal("t", Store.Execute($"SELECT tag FROM {Store.Address.Table(JournalSchema.Tags)}"));
    }

    [Fact]
    public async Task Half_a_surrogate_pair_does_not_fail_the_other_writes_of_its_commit()
    {
        var insert = $"INSERT INTO {Store.Address.Table(JournalSchema.Tags)} VALUES(0, @tag, 'a', 1)";
        var good = new List<Task>();
        for (var i = 0; i < 200; i++)
        {
            var tag = i % 50 == 25 ? $"{i}\ud83d" : $"{i}";
            var written = Task.WhenAll(
                Writer.WriteAsync(new EventsWork($"a{i}", [new JournalEntry(1, 1, "m", [], [tag])], true, default)),
                Writer.WriteAsync(new StatementWork(insert, [("tag", tag)], default))
            );
            if (i % 50 != 25)
                good.Add(written);
        }

        Assert.Null(await Record.ExceptionAsync(() => Task.WhenAll(good)));
    }

    [Fact]
    public async Task A_closed_writer_refuses()
    {
        Writer.Dispose();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => Writer.WriteAsync(Events("a", 1, 1)));
    }

    public void Dispose()
    {
        Writer.Dispose();
        Store.Dispose();
    }

    private protected static EventsWork Events(string id, long first, int count) =>
        new(
            id,
            [.. Enumerable.Range(0, count).Select(i => new JournalEntry(first + i, 1, "m", [1]))],
            requiresPredecessor: true,
            default
        );

    private string Rows() =>
        (string)
            Store.Execute(
                $"SELECT {(Store.Address.IsPostgres ? "string_agg(e, ' ' ORDER BY e)" : "group_concat(e, ' ')")} FROM (SELECT persistence_id || sequence_number AS e FROM {Store.Address.Table(JournalSchema.Journal)} ORDER BY 1) r"
            )!;
}
