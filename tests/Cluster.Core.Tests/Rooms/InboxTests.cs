using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Rooms;

public sealed class SqliteInboxTests(ITestOutputHelper output) : InboxTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresInboxTests(ITestOutputHelper output, PostgresServer server)
    : InboxTests(output, $"{server.ConnectionString};Search Path={PostgresServer.NewSchema()}"),
        IClassFixture<PostgresServer>;

public abstract class InboxTests(ITestOutputHelper output, string? postgres)
{
    private readonly ConcurrentQueue<UnreadNotice> _notices = [];

    [Fact]
    public async Task A_burst_is_one_notice_which_a_failed_handler_gets_again()
    {
        await using var net = NewNet();
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Direct("ann", "bob");
        var burst = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => rooms.SayAsync(room, "ann", "burst")));
        await TestCluster.UntilAsync("it is repeated", () => _notices.Count >= 2);

        await rooms.SayAsync(room, "ann", "later");

        await TestCluster.UntilAsync("the later one is due", () => _notices.Last().Message.Text == "later");
        var first = burst.Min(said => said.Seq);
        Assert.Equal([first, first, first + 5], _notices.Select(notice => notice.Message.Seq));
        Assert.Equal(2, _notices.DistinctBy(notice => notice.Id).Count());
        Assert.True(_notices.Last() is { User: "bob", Room.Unread: 6 });
    }

    [Fact]
    public async Task The_purge_removes_a_deleted_room_and_spares_the_next_of_its_name()
    {
        await using var net = NewNet();
        var node = (await net.StartInOrderAsync("one"))[0];
        await node.Rooms.CreateAsync("shop", "ann", "Secret");
        await node.Rooms.DoAsync("shop", "ann", RoomAct.Ban, "bob");
        await SendFileAsync("ann");
        await node.Rooms.UploadAsync("shop", "ann", "unsent.txt", new byte[3]);
        await Parallel.ForAsync(0, 1_200, new ParallelOptions { MaxDegreeOfParallelism = 50 }, async (_, cancel) =>
            await node.Rooms.SayAsync("shop", "ann", "secret", cancel: cancel)
        );
        var tombstone = (await node.Rooms.DeleteRoomAsync("shop", "ann")).Seq;
        Assert.Null(await node.Rooms.InfoAsync("shop"));
        await node.Rooms.JoinAsync("shop", "bob");
        var kept = await SendFileAsync("bob");
        Assert.Equal([tombstone + 1, kept], (await node.Rooms.HistoryAsync("shop", limit: 2)).Select(item => item.Seq));
        var store = JournalStore.Of(node.Get<ActorSystem>());
        var purge = new RoomPurge(store, new FakeTimeProvider(DateTimeOffset.UtcNow.AddMinutes(2)));

        await TestCluster.UntilAsync("the feed has passed the tombstone", () => purge.PassAsync(default), done => done);

        Assert.False(await purge.PassAsync(default));
        Assert.Equal(
            [tombstone, tombstone + 1, kept],
            await ReadAsync("sequence_number", JournalSchema.Journal, "persistence_id")
        );
        Assert.Equal([kept], await ReadAsync("message", ActorCluster.Files.FileTables.FilesName, "room"));
        await node.StopAsync();
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        Assert.Equal(kept + 1, (await rooms.SayAsync("shop", "bob", "new")).Seq);
        Assert.Empty(await rooms.InboxOfAsync("ann"));
        Assert.True(await rooms.InboxOfAsync("bob") is [{ Title: "", Role: RoomRole.Owner, LastMessage.Text: "new" }]);

        async Task<long> SendFileAsync(string user)
        {
            var file = await node.Rooms.UploadAsync("shop", user, "a.txt", new byte[3]);
            return (await node.Rooms.SendAsync("shop", user, new("") { Files = [file] })).Seq;
        }

        Task<List<long>> ReadAsync(string column, string table, string key) =>
            new StoreReader(store.Address, 1).ReadAsync(
                new(
                    $"SELECT {column} FROM {store.Address.Table(table)} WHERE {key} = @id ORDER BY 1",
                    ("id", RoomJournal.IdOf("shop"))
                ),
                row => row.GetInt64(0)
            );
    }

    private TestNet NewNet() =>
        new(output)
        {
            Services = (_, services) => services.AddSingleton(_notices),
            With = akka => akka.WithNoticeHandler<FailingOnce>("notices"),
            Settings = (_, options) =>
            {
                options.Inbox.NoticeDelay = TimeSpan.FromSeconds(1);
                options.Store = postgres is null ? options.Store : new() { Postgres = postgres };
            },
        };

    public sealed class FailingOnce(ConcurrentQueue<UnreadNotice> notices) : INoticeHandler
    {
        public Task HandleAsync(UnreadNotice notice, CancellationToken cancel)
        {
            notices.Enqueue(notice);
            return notices.Count == 1 ? throw new IOException("The mail server is down.") : Task.CompletedTask;
        }
    }
}
