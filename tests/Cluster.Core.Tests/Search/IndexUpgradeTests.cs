using System.IO.Compression;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Search;

public sealed class IndexUpgradeTests(ITestOutputHelper output)
{
    [Fact]
    public async Task The_recorded_index_of_0_2_1_is_replaced_and_searches_are_right_at_every_step()
    {
        using var store = new TestStore();
        await RestoreAsync(store);
        var current = new IndexTables(store.Address);
        var sizes = new IndexSizes
        {
            Small = 100,
            Full = 500,
            BacklogMax = 300,
        };
        using var journal = new RoomJournal(store.Address);
        var search = new MessageSearch(journal) { Sizes = sizes, ExpectsIndex = true };
        await using var indexer = new SearchIndexer(store.Address, sizes);

        do await AssertAnswersAsync();
        while (await indexer.StepAsync(default));

        Assert.Equal(0L, store.Execute("SELECT count(*) FROM ac_search_part"));
        Assert.InRange((long)store.Execute($"SELECT max(last_position) FROM {current.Segments}")!, 2_048, 9_999);

        async Task AssertAnswersAsync()
        {
            Assert.Equal(["Order for Fußweg 9"], await FindAsync(search, "kim", "fussweg ٩"));
            Assert.Equal(["ask @Mia Park about the ｶﾒﾗ"], await FindAsync(search, "kim", "カメラ"));
            Assert.Equal(["the plan"], await FindAsync(search, "ann", "plan.bin"));
        }
    }

    [Fact]
    public async Task A_search_without_a_cursor_reads_on_while_the_index_is_missing()
    {
        await using var net = new TestNet(output)
        {
            With = akka => NodeModules.Of(akka).Get<SearchFeature>().Search.Sizes = new() { BacklogMax = 3 },
        };
        var node = net.Start("ann");
        await node.ServesWithAsync();
        await node.Rooms.JoinAsync("lobby", "ann");
        for (var number = 1; number <= 20; number++)
            await node.Rooms.SayAsync("lobby", "ann", $"line {number}");

        var found = await node.Rooms.SearchAsync("ann", "2", limit: 2);

        Assert.Equal(["line 20", "line 12"], found.Select(message => message.Entry.Text));
    }

    private static async Task RestoreAsync(TestStore store)
    {
        var copy = $"{store.File}.recorded";
        await using (
            var packed = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "releases", "e811d33", "sqlite.db.gz"))
        )
        await using (var unpacked = new GZipStream(packed, CompressionMode.Decompress))
        await using (var file = File.Create(copy))
            await unpacked.CopyToAsync(file);
        using (var source = new SqliteConnection($"Data Source={copy};Pooling=False"))
        using (var target = (SqliteConnection)store.Open())
        {
            source.Open();
            source.BackupDatabase(target);
        }

        await using var line = new StoreConnection(store.Address);
        await line.TransactAsync(db => Migrations.ApplyAsync(db, store.Address, ClusterSchema.All));
    }

    private static async Task<List<string>> FindAsync(MessageSearch search, string user, string text)
    {
        List<string> found = [];
        for (var before = 0L; ; )
        {
            var page = await search.InRoomsOfAsync(user, new(text), before, 20);
            Assert.False(page.IsPartial);
            found.AddRange(page.Found.Select(hit => ((SaidEvent)hit.Item.Event).Text));
            before = page.Before;
            if (before == 0)
                return found;
        }
    }
}
