using System.Collections.Concurrent;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Feed;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.History.Transfers;

namespace ActorCluster.Tests.History;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class TransferTests : IAsyncLifetime
{
    private const string Lobby = "acme.lobby";
    private const string Ann = "acme.ann";
    private const string Bob = "acme.bob";

    private static readonly string s_direct = RoomName.Direct(Ann, Bob);
    private static readonly string[] s_others = ["acme2.lobby", "ac.me", RoomName.Direct(Ann, "globex.gia")];

    private readonly PostgresServer _server = new();
    private readonly ConcurrentQueue<string> _handled = [];
    private readonly TestNet _there;
    private readonly TestNet _here;
    private TestNode _old = null!;
    private TestNode _new = null!;

    public TransferTests(ITestOutputHelper output)
    {
        _there = new(output) { With = akka => akka.WithConferences().WithBot("helper").WithBot("local") };
        _here = new(output)
        {
            With = akka => akka.WithFeedHandler<Recorder>("audit").WithBot("helper"),
            Services = (_, services) => services.AddSingleton(_handled),
        };
    }

    public async Task InitializeAsync()
    {
        _server.Execute("CREATE DATABASE other");
        _old = _there.Start("old", _server.ConnectionString);
        _new = _here.Start("new", $"{_server.ConnectionString};Database=other");
        await Task.WhenAll(_old.ServesWithAsync(), _new.ServesWithAsync());
    }

    public async Task DisposeAsync()
    {
        await _there.DisposeAsync();
        await _here.DisposeAsync();
        _server.Dispose();
    }

    [Fact]
    public async Task A_tenant_moves_with_all_that_changes_between_the_passes_and_can_return()
    {
        var (rooms, once) = (_old.Rooms, Guid.NewGuid());
        foreach (var room in (string[])[Lobby, "acme.gone", "acme.expired", s_direct, .. s_others])
            await rooms.JoinAsync(room, Ann);
        await rooms.JoinAsync(Lobby, Bob);
        var first = await rooms.SayAsync(Lobby, Ann, "draft", once: Guid.NewGuid());
        var (dropped, waiting) = (await UploadAsync("dropped"), await UploadAsync("waiting"));
        var regret = await rooms.SendAsync(Lobby, Ann, new("regret") { Files = [dropped] });
        await rooms.SayAsync(s_direct, Bob, "between us");
        await ExpireAsync("acme.expired");
        var pass = await SendAsync(_old, _new, null);

        await rooms.EditAsync(Lobby, Ann, first.Seq, "a xylophone");
        await rooms.DeleteAsync(Lobby, Ann, regret.Seq);
        await rooms.SendAsync(Lobby, Ann, new("late") { Files = [waiting] });
        var last = await rooms.SayAsync(Lobby, Ann, "once", once);
        await rooms.ReadUpToAsync(Lobby, Bob, regret.Seq);
        await rooms.BlockAsync(Ann, Bob);
        await rooms.DeleteRoomAsync("acme.gone", Ann);
        await rooms.JoinAsync("acme.new", Bob);
        var expected = await ViewAsync(_old);
        pass = await SendAsync(_old, _new, pass, isLast: true);

        Assert.Equal((7, true), (pass.Events, pass.IsComplete));
        await TestCluster.UntilAsync("the copy is the same", () => ViewAsync(_new), view => view == expected);
        Assert.Equal(last, await _new.Rooms.SayAsync(Lobby, Ann, "once", once));
        Assert.Equal("waiting"u8.ToArray(), await _new.Rooms.DownloadAsync(Lobby, waiting.Id));
        Assert.Null(await _new.Rooms.DownloadAsync(Lobby, dropped.Id));
        Assert.Single(await _new.Rooms.SearchAsync(Bob, "xylophone"));
        Assert.Equal(5, (await _new.Rooms.SayAsync("acme.expired", Ann, "continued")).Seq);
        await TestCluster.UntilAsync("the handler gets new events", () => _handled.Contains("continued"));
        Assert.Single(_handled);

        await RemoveAsync(_old);
        Assert.Equal(0, (await _old.Get<IRoomTransfers>().CountAsync(Prefix)).Rooms);
        Assert.Equal(s_others.Order(), (await rooms.RoomsOfAsync(Ann)).Select(room => room.Room).Order());
        await _new.Rooms.SayAsync(Lobby, Bob, "abroad");
        await SendAsync(_new, _old, null);
        var back = Guid.NewGuid();
        await TestCluster.UntilAsync("it has returned", () => ViewAsync(_old), view => view == ViewAsync(_new).Result);
        Assert.Equal(last.Seq + 2, (await TestNet.AnswerAsync(() => rooms.SayAsync(Lobby, Bob, "back", back))).Seq);
        Assert.Equal("waiting"u8.ToArray(), await rooms.DownloadAsync(Lobby, waiting.Id));

        Task<MessageFile> UploadAsync(string text) =>
            rooms.UploadAsync(Lobby, Ann, "a.txt", System.Text.Encoding.UTF8.GetBytes(text));
    }

    [Fact]
    public async Task What_would_lose_or_mix_up_data_is_refused()
    {
        var (sender, receiver) = (_old.Get<IRoomTransfers>(), _new.Get<IRoomTransfers>());
        await _old.Rooms.JoinAsync(Lobby, Ann);
        await _old.Get<IConferences>().JoinAsync("acme.daily", Ann);
        using var stream = new MemoryStream();
        var pass = await sender.SendAsync(Prefix, stream);
        var bytes = stream.ToArray();

        Assert.Equal(new(Rooms: 1, Conferences: 1, Entities: 0, Jobs: 0), await sender.CountAsync(Prefix));
        await RefusesAsync("no transfer of the prefix", receiver.ReceiveAsync("globex.", new MemoryStream(bytes)));
        await RefusesAsync("no transfer", receiver.ReceiveAsync(Prefix, new MemoryStream("<html>"u8.ToArray())));
        await RefusesAsync("has failed", receiver.ReceiveAsync(Prefix, new MemoryStream(bytes[..^3])));
        await RefusesAsync("has rooms with that prefix", receiver.ReceiveAsync(Prefix, new MemoryStream(bytes)));
        await _old.Get<IUserData>().EraseAsync(Ann);
        await RefusesAsync("erased", sender.SendAsync(Prefix, Stream.Null, pass));

        static async Task RefusesAsync(string why, Task call) =>
            Assert.Contains(
                why,
                (await Assert.ThrowsAsync<HistoryException>(() => call)).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task Mentions_keep_their_order_and_count_and_guests_their_names()
    {
        const string Guest = "globex.gia";
        string[] written = ["acme.z", "acme.a", "acme.z", "acme.m"];
        foreach (
            var (room, user) in written
                .Distinct()
                .SelectMany(_ => (string[])[Ann, Bob, Guest], (room, user) => (room, user))
        )
            await _old.Rooms.JoinAsync(room, user);
        await _old.Rooms.JoinAsync("globex.joint", Ann);
        foreach (var user in (string[])[Ann, Bob, Guest])
            await _old.Get<IChatHost>().Store.SetDisplayNameAsync(user, $"Name of {user}");
        foreach (var room in written)
            await _old.Rooms.SayAsync(room, Ann, $"@{Bob} in {room}");
        await UntilMentionsAsync(_old, written.Length);

        await SendAsync(_old, _new, null);
        await RemoveAsync(_old);

        await UntilMentionsAsync(_old, 0);
        await UntilMentionsAsync(_new, written.Length);
        Assert.Equal(
            written.Reverse().Select(room => $"@{Bob} in {room}"),
            (await _new.Rooms.SearchAsync(Bob, "in")).Select(found => found.Entry.Text)
        );
        Assert.Equal(3, (await _new.Get<IChatHost>().Store.DisplayNamesAsync([Ann, Bob, Guest]))!.Count);
        Assert.Equal(
            [Ann, Guest],
            (await _old.Get<IChatHost>().Store.DisplayNamesAsync([Ann, Bob, Guest]))!.Select(one => one.User).Order()
        );

        static Task UntilMentionsAsync(TestNode node, long count) =>
            TestCluster.UntilAsync(
                $"{count} mentions are stored",
                () =>
                    new TenantRows(node.Node.Store, Prefix).NumberAsync(
                        $"SELECT count(*) FROM {node.Node.Store.Table("ac_mention")}"
                    ),
                stored => stored == count
            );
    }

    [Fact]
    public async Task Conversations_with_bots_move_and_those_with_outsiders_are_counted()
    {
        string[] others =
        [
            RoomName.Direct(Ann, "zeta.zoe"),
            RoomName.Direct("abc.al", Bob),
            RoomName.Direct("zeta.zoe", "helper"),
        ];
        var withBot = RoomName.Direct(Ann, "helper");
        foreach (var room in others.Append(withBot))
            await TalkAsync(room);
        Assert.Equal(new(1, 0, 0, 0) { SharedConversations = 2 }, await _old.Get<IRoomTransfers>().CountAsync(Prefix));

        await SendAsync(_old, _new, await SendAsync(_old, _new, null), isLast: true);
        await RemoveAsync(_old);

        Assert.Equal([withBot], (await _new.Rooms.RoomsOfAsync(Ann)).Select(room => room.Room));
        Assert.Equal([others[2]], (await _old.Rooms.RoomsOfAsync("helper")).Select(room => room.Room));
        await TalkAsync(RoomName.Direct(Bob, "local"));
        var refusal = await Assert.ThrowsAsync<HistoryException>(() => SendAsync(_old, _new, null));
        Assert.Contains("lacks the bot 'local'", refusal.Message, StringComparison.Ordinal);

        async Task TalkAsync(string room)
        {
            var user = RoomName.UsersOf(room).First(id => id.Contains('.', StringComparison.Ordinal));
            await _old.Rooms.JoinAsync(room, user);
            await _old.Rooms.SayAsync(room, user, "my secret");
        }
    }

    [Fact]
    public async Task A_job_is_the_tenant_s_if_its_input_has_the_name_as_a_word()
    {
        string[] own = ["acme", """{"tenant":"acme"}""", "7\nhelper\nacme.lobby", """{"room":"a\u0001acme.ann"}"""];
        string[] foreign = ["x@notacme.com", "acme2.lobby", "acme-west.lobby", "globex"];
        var table = _old.Node.Store.Table(JobSchema.Jobs);
        foreach (var (index, input) in own.Concat(foreign).Index())
            _server.Execute(
                $"""
                INSERT INTO {table}(id, kind, state, since, due, trace, input)
                VALUES('{Guid.NewGuid()}', 'other', 'Queued', 0, {(index == 0 ? 0 : long.MaxValue)}, '', '{input}')
                """
            );

        Assert.Equal(new(0, 0, 0, own.Length) { ActiveJobs = 1 }, await _old.Get<IRoomTransfers>().CountAsync(Prefix));
    }

    [Fact]
    public async Task An_author_who_has_left_keeps_their_name()
    {
        await _old.Rooms.JoinAsync(Lobby, Ann);
        await _old.Rooms.JoinAsync(Lobby, "globex.gus");
        await _old.Get<IChatHost>().Store.SetDisplayNameAsync("globex.gus", "Gus");
        await _old.Rooms.LeaveAsync(Lobby, "globex.gus");

        await SendAsync(_old, _new, null);

        Assert.Equal([("globex.gus", "Gus")], await _new.Get<IChatHost>().Store.DisplayNamesAsync(["globex.gus"]));
    }

    [Fact]
    public async Task Bans_and_erasures_hold_in_the_new_cluster()
    {
        foreach (var user in (string[])[Ann, Bob, "acme.spam"])
            await _old.Rooms.JoinAsync(Lobby, user);
        await _old.Rooms.DoAsync(Lobby, Ann, RoomAct.Ban, "acme.spam");
        await _old.Rooms.SayAsync(Lobby, Bob, "of the first Bob");
        await _old.Get<IUserData>().EraseAsync(Bob);
        await _old.Rooms.JoinAsync("acme.later", Bob);
        var expected = await HistoryTests.ExportOfAsync(_old, Bob);

        await SendAsync(_old, _new, await SendAsync(_old, _new, null), isLast: true);

        Assert.Equal(RoomRefusal.Removed, (await _new.Rooms.JoinAsync(Lobby, "acme.spam")).Refusal);
        Assert.Equal(expected.ToJsonString(), (await HistoryTests.ExportOfAsync(_new, Bob)).ToJsonString());
    }

    [Fact]
    public async Task A_pass_and_a_removal_wait_for_the_tenant_s_own_events_only()
    {
        foreach (var room in (string[])["globex.lobby", Lobby])
            await _new.Rooms.JoinAsync(room, Ann);
        await TestCluster.UntilAsync(
            "the handler runs",
            () => _new.Rooms.SayAsync(Lobby, Ann, "first"),
            said => said.Seq > 0 && _handled.Contains("first")
        );
        await _new.Rooms.SayAsync("globex.lobby", Ann, "stuck");
        await _new.Rooms.SayAsync(Lobby, Ann, "fine");

        await RemoveAsync(_new);

        Assert.Contains("fine", _handled);
        Assert.False(await _new.Get<IRoomTransfers>().TryRemoveAsync("globex."));
        var refusal = await Assert.ThrowsAsync<HistoryException>(() =>
            _new.Get<IRoomTransfers>().SendAsync("globex.", Stream.Null)
        );
        Assert.Contains("'audit' is stuck", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Many_members_move_whole_from_among_many_other_ids()
    {
        using var files = new HistoryFiles();
        var members = string.Join(',', Enumerable.Range(0, 6_000).Select(n => $$"""{"user":"acme.u{{n}}"}"""));
        string[] names = ["acme.a", "acme.B", "acme.é"];
        await _old.Get<IChatHistory>()
            .ImportAsync(
                files.Archive(names.Select(name => $$"""{"kind":"room","room":"{{name}}","members":[{{members}}]}"""))
            );
        _server.Execute(
            $"""
            INSERT INTO {_old.Node.Store.Table(
                "ac_journal"
            )}(persistence_id, sequence_number, deleted, created, manifest, message)
            SELECT 'other/' || n, 1, FALSE, {DateTime.UtcNow.Ticks}, '', '' FROM generate_series(1, 11000) n
            """
        );

        var pass = await SendAsync(_old, _new, null);
        foreach (var name in names)
            await _old.Rooms.LeaveAsync(name, "acme.u7");
        await SendAsync(_old, _new, pass);

        Assert.Empty(await _new.Rooms.RoomsOfAsync("acme.u7"));
        var copied = new TenantRows(_new.Node.Store, Prefix);
        Assert.Equal(
            3 * 5_999,
            await copied.NumberAsync($"SELECT count(*) FROM {copied.Store.Table(RoomSchema.Members)}")
        );
    }

    [Fact]
    public async Task Each_table_with_a_room_is_copied_derived_or_meant_to_stay()
    {
        string[] others = ["ac_file", "ac_mention", "ac_uncounted", "ac_feed_stuck", "ac_push", "ac_report"];
        var select = new StoreStatement(
            "SELECT table_name::text FROM information_schema.columns WHERE column_name = 'room' AND starts_with(table_name, 'ac_')"
        );

        var tables = await new StoreReader(_old.Node.Store).ReadAsync(select, row => row.GetString(0));

        Assert.Equal(others.Order(), tables.Except(TenantRows.Tables.Select(copied => copied.Table)).Order());
    }

    private static async Task<string> ViewAsync(TestNode node)
    {
        List<object> view = [];
        foreach (var user in (string[])[Ann, Bob])
            view.AddRange((await node.Rooms.RoomsOfAsync(user)).ExceptBy(s_others, room => room.Room));
        foreach (var room in (string[])[Lobby, "acme.expired", "acme.new", s_direct])
            view.Add(await node.Rooms.HistoryAsync(room));
        return JsonSerializer.Serialize(view, ArchiveJson.Options);
    }

    /// <summary>Leaves the last of four events and a snapshot, as the retention does.</summary>
    private async Task ExpireAsync(string room)
    {
        for (var number = 0; number < 3; number++)
            await _old.Rooms.SayAsync(room, Ann, "old");
        var (store, id) = (_old.Node.Store, RoomJournal.IdOf(room));
        var memory = await new RoomReplay(store, new(store)).LoadAsync(id, new ActorCluster.ChatRooms.ChatRoom(room));
        await using var line = new StoreConnection(store);
        await line.TransactAsync(db =>
            db.RunAllAsync([
                .. new ActorCluster.Persistence.SnapshotRows(store).Replace(
                    id,
                    4,
                    DateTime.UtcNow,
                    RoomWire.Serialize(memory.Save(0))
                ),
                new ExpiryRows(store, new(store)).Delete(id, 3),
            ])
        );
    }

    private sealed class Recorder(ConcurrentQueue<string> handled) : IFeedHandler
    {
        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            handled.Enqueue(
                feedEvent.Entry.Text is not "stuck" and var text ? text : throw new InvalidOperationException("Stuck")
            );
            return Task.CompletedTask;
        }
    }
}
