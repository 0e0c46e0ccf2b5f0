using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.UserData;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.UserData;

/// <summary>The user eve is erased, and somebody else gets her id.</summary>
public sealed class ReusedIdTests(ITestOutputHelper output)
{
    private static readonly string s_cellar = RoomName.Private("cellar");
    private static readonly string s_withBob = RoomName.Direct("eve", "bob");
    private static readonly string s_withKim = RoomName.Direct("eve", "kim");

    [Fact]
    public Task The_next_owner_inherits_nothing() => EraseAndReuseAsync(store: null);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task The_next_owner_inherits_nothing_on_PostgreSQL()
    {
        using var server = new PostgresServer();
        await EraseAndReuseAsync(server.ConnectionString);
    }

    [Fact]
    public async Task No_node_gives_out_a_topic_an_emoji_or_a_seen_time_from_memory()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("one", "two");
        var rooms = nodes[1].Rooms;
        await TestNet.AnswerAsync(() => rooms.CreateAsync("lobby", "eve"));
        await rooms.JoinAsync("lobby", "bob");
        var said = await rooms.SayAsync("lobby", "bob", "hello");
        await using var open = rooms.ListenAsync("lobby", after: said.Seq - 1).GetAsyncEnumerator();
        await open.MoveNextAsync();
        await rooms.DoAsync("lobby", "eve", RoomAct.Topic, text: "secret topic");
        await rooms.ReactAsync("lobby", "eve", said.Seq, "🤫");
        await nodes[1].Get<IPresence>().SetAsync("eve", Availability.Invisible, ""); // Records a seen time.

        await nodes[0].Get<IUserData>().EraseAsync("eve");

        var stored = await rooms.HistoryAsync("lobby");
        Assert.Equal(
            stored.Where(entry => entry.Seq > said.Seq),
            await HeardAsync(rooms, after: said.Seq, last: stored[^1].Seq)
        );
        Assert.Contains(stored, entry => entry is { Act: RoomAct.Topic, User: "", Text: "" });
        Assert.Null((await nodes[1].Get<IPresence>().OfAsync(["eve"])).Single().LastSeen);
        await AssertANewcomerIsToldAsync(nodes[0], nodes[1]);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task An_erasure_by_0_2_1_is_completed_and_spares_what_the_next_user_of_the_id_has_gained()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output) { With = akka => akka.WithConferences() };
        var node = net.Start("new", server.ConnectionString);
        await node.ServesWithAsync();
        await WriteAsync(node);
        var (rooms, store) = (node.Rooms, node.Node.Store);
        foreach (var own in await rooms.RoomsOfAsync("eve"))
            await rooms.LeaveAsync(own.Room, "eve"); // That release left the rooms, but removed no rights.
        await using var line = new StoreConnection(store);
        var position = await line.ReadAsync(db =>
            db.CountAsync($"SELECT max(ordering) FROM {store.Table("ac_journal")}")
        );
        await rooms.JoinAsync("lobby", "eve");
        await rooms.SayAsync(s_withBob, "eve", "a new salary");
        await rooms.BlockAsync("eve", "lee");

        await line.TransactAsync(db =>
            db.RunAsync($"INSERT INTO {store.Table("ac_erasure")} VALUES('eve', 1000, {position}, 0, 1, '')")
        );
        await TestCluster.UntilAsync(
            "the erasure is complete",
            () =>
                line.ReadAsync(db =>
                    db.CountAsync($"SELECT count(*) FROM {store.Table("ac_erased")} WHERE complete = 1")
                ),
            count => count == 1
        );

        await AssertNoRightsAsync(node);
        Assert.Equal(["lee"], await rooms.BlockedAsync("eve"));
        Assert.Equal(
            [s_withBob, "lobby"],
            (await rooms.RoomsOfAsync("eve")).Select(room => room.Room).Order(StringComparer.Ordinal)
        );
        Assert.Equal(0, (await rooms.RoomsOfAsync("eve")).Sum(room => room.Unread));
        Assert.Equal(["a new salary"], await FoundAsync(rooms, "eve"));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task The_user_whom_the_released_build_has_erased_is_completed()
    {
        await using var net = new TestNet(output) { With = akka => akka.WithConferences() };
        await using (
            var released = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "releases", "e811d33", "sqlite.db.gz"))
        )
        await using (var file = File.Create(net.Store))
            await new GZipStream(released, CompressionMode.Decompress).CopyToAsync(file);
        var node = net.Start("node1");
        await node.ServesWithAsync();
        await using var line = new StoreConnection(node.Node.Store);

        await TestCluster.UntilAsync(
            "zoe's erasure is complete",
            () =>
                line.ReadAsync(db =>
                    db.CountAsync("SELECT count(*) FROM ac_erased WHERE user_name = 'zoe' AND complete = 1")
                ),
            count => count == 1
        );

        Assert.Equal(
            (true, 2),
            await node.Get<IUserData>().FindErasureAsync("zoe") is { } zoe ? (zoe.IsDone, zoe.Messages) : default
        );
        Assert.Empty(await ExportedAsync(node, "zoe"));
    }

    private async Task EraseAndReuseAsync(string? store)
    {
        await using var net = new TestNet(output) { With = akka => akka.WithConferences() };
        var node = net.Start("one", store);
        await node.ServesWithAsync();
        await WriteAsync(node);
        var (rooms, data) = (node.Rooms, node.Get<IUserData>());

        await data.EraseAsync("eve");

        Assert.Empty(await ExportedAsync(node, "eve"));
        await AssertNoRightsAsync(node);
        Assert.Empty(await rooms.BlockedAsync("eve"));
        Assert.Empty(await rooms.RoomsOfAsync("eve"));
        Assert.Empty(await FoundAsync(rooms, "eve"));
        Assert.Equal(["your salary"], await FoundAsync(rooms, "bob"));

        var file = await rooms.UploadAsync(s_withBob, "bob", "offer.txt", "offer"u8.ToArray());
        await rooms.SendAsync(s_withBob, "bob", new ChatMessage("a new salary") { Files = [file] });
        Assert.Equal([(s_withBob, 1L)], (await rooms.RoomsOfAsync("eve")).Select(room => (room.Room, room.Unread)));
        Assert.Equal(["a new salary"], await FoundAsync(rooms, "eve"));
        Assert.Equal(
            ["a new salary"],
            (await rooms.FindMessagesAsync("eve", new() { Text = "salary", Room = s_withBob })).Messages.Select(TextOf)
        );

        await AssertUnknownAsync(node);
        Assert.True((await data.EraseAsync("eve")).IsDone);
        Assert.Equal(["a new salary", "your salary"], await FoundAsync(rooms, "bob"));
    }

    /// <summary>The newcomer serves, but was still starting at the eraser's last heartbeat.</summary>
    private static async Task AssertANewcomerIsToldAsync(TestNode eraser, TestNode newcomer)
    {
        var state = eraser.Node;
        await using var line = new StoreConnection(state.Store);
        string? told = null;
        newcomer.Get<IChatHost>().UserErased += user => told = user;
        await SetStateAsync("Starting");
        while (state.Snapshot.Members.Count() > 1)
            await state.Membership!.RefreshAsync();
        await SetStateAsync("In");

        await new NodeCaches(state, state.System!).DropAsync("max", CancellationToken.None);

        Assert.Equal("max", told);

        Task SetStateAsync(string now) =>
            line.TransactAsync(db =>
                db.RunAsync("UPDATE ac_life SET state = @now WHERE name = @name", ("now", now), ("name", newcomer.Name))
            );
    }

    private static async Task AssertUnknownAsync(TestNode node)
    {
        var data = node.Get<IUserData>();
        using var file = new MemoryStream();

        Assert.Equal("Eve", (await Assert.ThrowsAsync<UnknownUserException>(() => data.EraseAsync("Eve"))).User);
        await Assert.ThrowsAsync<UnknownUserException>(() => data.ExportAsync("salary", file));

        Assert.Equal(0, file.Length);
        Assert.Null(await data.FindErasureAsync("Eve"));
        await TestCluster.UntilAsync(
            "the audit log has the rejection",
            async () => (await node.Get<IOperator>().ViewAsync("audit", AdminArguments.Empty))["audit"]!.AsArray(),
            audit => audit.Any(entry => $"{entry!["what"]}: {entry["outcome"]}" == "erase user Eve: refused")
        );
    }

    private static async Task WriteAsync(TestNode node)
    {
        var (rooms, conferences) = (node.Rooms, node.Get<IConferences>());
        await rooms.JoinAsync(s_withBob, "bob");
        await rooms.SayAsync(s_withBob, "bob", "your salary");
        await rooms.JoinAsync(s_withKim, "kim");
        await rooms.SayAsync(s_withKim, "kim", "what is your salary?");
        await rooms.BlockAsync("eve", "gus");
        await rooms.CreateAsync(s_cellar, "eve");
        await rooms.DoAsync(s_cellar, "eve", RoomAct.Invite, "gus");
        await rooms.JoinAsync(s_cellar, "gus");
        await rooms.DoAsync(s_cellar, "eve", RoomAct.Guest, "gus");
        await conferences.ScheduleAsync("board", "eve", new() { HasLobby = true });
        await conferences.DoAsync("board", "eve", ConferenceAct.Invite, "bob");

        await conferences.ScheduleAsync("weekly", "bob", new() { HasLobby = true });
        await conferences.DoAsync("weekly", "bob", ConferenceAct.Invite, "eve");
    }

    private static async Task AssertNoRightsAsync(TestNode node)
    {
        var conferences = node.Get<IConferences>();
        Assert.Equal(RoomRefusal.None, (await conferences.DoAsync("board", "bob", ConferenceAct.Unlock)).Refusal);
        Assert.Equal(RoomRefusal.Waiting, (await conferences.JoinAsync("board", "eve")).Refusal);
        Assert.Equal(RoomRefusal.Waiting, (await conferences.JoinAsync("weekly", "eve")).Refusal);
        Assert.Equal(RoomRefusal.NotInvited, (await node.Rooms.JoinAsync(s_cellar, "eve")).Refusal);
        Assert.False(await node.Rooms.IsMemberAsync(s_withKim, "eve"));
        await conferences.LeaveAsync("board", "eve");
        await conferences.LeaveAsync("weekly", "eve");
    }

    private static async Task<List<RoomEntry>> HeardAsync(IChatRooms rooms, long after, long last)
    {
        List<RoomEntry> heard = [];
        await foreach (var entry in rooms.ListenAsync("lobby", after))
        {
            heard.Add(entry);
            if (entry.Seq == last)
                break;
        }

        return heard;
    }

    private static string TextOf(FoundMessage found) => found.Entry.Text;

    private static async Task<IEnumerable<string>> FoundAsync(IChatRooms rooms, string user) =>
        (await rooms.SearchAsync(user, "salary")).Select(TextOf);

    private static async Task<JsonArray> ExportedAsync(TestNode node, string user)
    {
        using var file = new MemoryStream();
        await node.Get<IUserData>().ExportAsync(user, file);
        using var zip = new ZipArchive(file);
        return (await JsonNode.ParseAsync(zip.GetEntry("messages.json")!.Open()))!.AsArray();
    }
}
