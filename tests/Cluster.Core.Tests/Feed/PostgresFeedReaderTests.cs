using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using static ActorCluster.Tests.Feed.FeedReaderTests;

namespace ActorCluster.Tests.Feed;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresFeedReaderTests(PostgresServer server) : IClassFixture<PostgresServer>
{
    [Theory]
    [InlineData("COMMIT", new long[] { 2, 3 })]
    [InlineData("ROLLBACK", new long[] { 3 })]
    public async Task A_row_waits_for_an_earlier_position_until_its_transaction_ends(string end, long[] positions)
    {
        using var store = NewPostgres();
        var reader = new FeedReader(store.Address);
        await using var late = await store.Address.OpenAsync(SessionKind.Bulk);
        await using var unrelated = await store.Address.OpenAsync(SessionKind.Bulk);
        await unrelated.RunAsync($"BEGIN; INSERT INTO {store.Address.Table(RoomSchema.Titles)} VALUES('a', 'b', 'c')");
        store.Execute(Insert(store, "room/first"));
        await late.RunAsync($"BEGIN; {Insert(store, "room/late")}");
        store.Execute(Insert(store, "room/quick"));

        Assert.Equal([1], (await reader.ReadAsync(0)).Select(row => row.Position));
        Assert.Empty(await reader.ReadAsync(1));
        Assert.Empty(await reader.ReadAsync(1));
        await late.RunAsync(end);

        Assert.Equal(positions, (await reader.ReadAsync(1)).Select(row => row.Position));
    }

    [Fact]
    public async Task Concurrent_writers_that_commit_out_of_order_lose_no_row()
    {
        using var store = NewPostgres();
        var writing = Task.WhenAll(
            Enumerable
                .Range(0, 6)
                .Select(writer =>
                    Task.Run(async () =>
                    {
                        var random = new Random(writer);
                        await using var db = await store.Address.OpenAsync(SessionKind.Bulk);
                        for (var i = 0; i < 100; i++)
                            await db.RunAsync(
                                $"BEGIN; {Insert(store, $"room/{writer}-{i}")}; SELECT pg_sleep({random.Next(8)} / 1000.0); {(i % 10 == 3 ? "ROLLBACK" : "COMMIT")}"
                            );
                    })
                )
        );
        var (reader, read) = (new FeedReader(store.Address), new List<FeedRow>());

        while (!writing.IsCompleted)
            await ReadAsync();
        await writing;

        await TestCluster.UntilAsync(
            "all committed rows are read",
            ReadAsync,
            count => count == 540,
            TimeSpan.FromSeconds(10)
        );

        async Task<int> ReadAsync()
        {
            read.AddRange(await reader.ReadAsync(read.LastOrDefault().Position));
            return read.Count;
        }
    }

    [Fact]
    public async Task A_cursor_does_not_move_to_a_row_that_the_database_has_lost()
    {
        using var store = NewPostgres();
        await using var line = new StoreConnection(store.Address);
        var cursor = new FeedCursor(line, "audit");
        await cursor.LoadAsync();
        store.Execute(Insert(store, "room/first"));
        var row = Assert.Single(await new FeedReader(store.Address).ReadAsync(0));

        Assert.False(await cursor.TryMoveAsync(0, row.Position, row with { Created = row.Created + 1 }));
        Assert.True(await cursor.TryMoveAsync(0, row.Position, row));
        Assert.False(await cursor.TryMoveAsync(0, row.Position, row));
    }

    private TestStore NewPostgres()
    {
        var schema = PostgresServer.NewSchema();
        server.Execute($"CREATE SCHEMA {schema}");
        return new TestStore(new StoreAddress(true, server.ConnectionString, schema));
    }
}
