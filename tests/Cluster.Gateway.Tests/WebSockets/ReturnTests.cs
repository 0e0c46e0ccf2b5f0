using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Commands;
using ActorCluster.Presence;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;

namespace ActorCluster.Gateway.Tests;

/// <summary>A device comes back to a real node. Each test has rooms and users of its own.</summary>
public sealed class ReturnTests(ReturnTests.Node node) : IClassFixture<ReturnTests.Node>
{
    private readonly IChatRooms _rooms = node.Running.Get<IChatRooms>();

    [Theory]
    [InlineData("ann", 3, 1)]
    [InlineData("bob", 30, 20)]
    public async Task A_return_takes_the_same_statements_and_messages_however_many_rooms_and_unread_items_there_are(
        string user,
        int count,
        int unread
    )
    {
        List<string> rooms =
        [
            RoomName.Direct(user, "zed"),
            RoomName.Private(user),
            .. Enumerable.Range(2, count - 2).Select(number => $"{user}{number}"),
        ];
        await _rooms.CreateAsync(rooms[1], "zed");
        await _rooms.DoAsync(rooms[1], "zed", RoomAct.Invite, user);
        foreach (var room in rooms)
        {
            await _rooms.JoinAsync(room, "zed");
            await _rooms.JoinAsync(room, user);
            await Task.WhenAll(Enumerable.Range(0, unread).Select(_ => _rooms.SayAsync(room, "zed", $"@{user}")));
        }

        // Another device keeps the rooms' newest items in this node's memory.
        await SayInAllAsync();
        await using var other = await RawClient.GreetAsync(
            node.Running.Url,
            user,
            HelloOf(await ListAsync(user), missed: 1)
        );
        await ReceiveInAllAsync(other);
        var hello = HelloOf(await ListAsync(user));
        await SayInAllAsync();
        await ReceiveInAllAsync(other);
        await node.UntilCountedAsync();
        var calls = ((ChatHost)node.Running.Get<IChatHost>()).Entities.Calls;
        var before = (node.Statements, Call: calls.NextNumber());

        await using var device = await RawClient.GreetAsync(node.Running.Url, user, hello);
        await ReceiveInAllAsync(device);
        var list = (await device.AskAsync(1, """ "cmd":"rooms" """))["rooms"]!.AsArray();

        Assert.Equal((3, 0), (node.Statements - before.Statements, calls.NextNumber() - 1 - before.Call));
        Assert.Equal(
            Enumerable.Repeat((unread + 2, unread), count),
            list.Select(entry => ((int)entry!["unread"]!, (int)entry["mentions"]!))
        );

        // Timers send messages too, so the quietest of several returns counts.
        Assert.Contains("RoomCall", RecordingMailbox.Recorded);
        List<string[]> recordings = [];
        while (recordings.Count < 4)
        {
            RecordingMailbox.Recorded.Clear();
            await using var again = await RawClient.GreetAsync(node.Running.Url, user, hello);
            await ReceiveInAllAsync(again);
            await again.AskAsync(1, """ "cmd":"rooms" """);
            recordings.Add([.. RecordingMailbox.Recorded]);
        }

        Assert.Empty(recordings.MinBy(messages => messages.Length)!);

        Task SayInAllAsync() => Task.WhenAll(rooms.Select(room => _rooms.SayAsync(room, "zed", "news")));

        async Task ReceiveInAllAsync(RawClient client)
        {
            for (var left = count; left > 0; )
                left -= (await client.NextAsync())!["items"]?.AsArray().Count ?? 0;
        }
    }

    [Fact]
    public async Task Only_the_entries_that_differ_are_sent_whatever_has_changed_in_them()
    {
        var cancel = TestContext.Current.CancellationToken;
        foreach (var room in (string[])["same", "titled", "promoted", "read", "banned", "mentioned"])
        {
            await _rooms.CreateAsync(room, "own", "Größe 🙂");
            await _rooms.JoinAsync(room, "cem");
            await _rooms.SayAsync(room, "own", "hello");
        }

        await _rooms.JoinAsync("mentioned", "rude");
        await _rooms.SayAsync("mentioned", "rude", "@cem");
        await _rooms.SayAsync(RoomName.Direct("cem", "山田"), "山田", "@cem");
        await _rooms.CreateAsync(RoomName.Private("invited"), "山田");
        await _rooms.DoAsync(RoomName.Private("invited"), "山田", RoomAct.Invite, "cem");
        await using var user = await ChatUser.ConnectAsync("cem", node.Running.Url);
        var known = await user.Client.RoomsAsync(cancel);
        await _rooms.DoAsync("titled", "own", RoomAct.Title, text: "New");
        await _rooms.DoAsync("promoted", "own", RoomAct.Moderator, "cem");
        await _rooms.DoAsync("banned", "own", RoomAct.Ban, "cem");
        await _rooms.ReadUpToAsync("read", "cem", 3);
        await _rooms.BlockAsync("cem", "rude");
        await _rooms.JoinAsync("joined", "cem");

        // An offset is no part of a fingerprint, so it shows which entries the client has kept.
        var marked = known.Select(entry => entry with { At = entry.At!.Value.ToOffset(TimeSpan.FromHours(1)) });
        var page = await user.Client.RefreshRoomsAsync(marked, cancel: cancel);

        Assert.Equal((await user.Client.RoomsAsync(cancel)).ToHashSet(), page.Rooms.ToHashSet());
        Assert.Equal(
            ["invited", "same", "山田"],
            page.Rooms.Where(entry => entry.At!.Value.Offset != TimeSpan.Zero)
                .Select(entry => RoomAddress.NameOf(entry.Room))
                .Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("7")]
    [InlineData("""{"a":1}""")]
    [InlineData("""["0","ffffffffffffffff","","xyz","12345678901234567",null,5,[]]""")]
    public async Task An_invented_state_gets_the_full_list(string known)
    {
        await _rooms.JoinAsync("invented", "dan");
        await using var device = await RawClient.GreetAsync(node.Running.Url, "dan");

        var reply = await device.AskAsync(1, $""" "cmd":"rooms","known":{known}""");

        Assert.Equal("invented", (string?)Assert.Single(reply["rooms"]!.AsArray())!["room"]);
        Assert.Empty(reply["same"]?.AsArray() ?? []);
    }

    [Fact]
    public void The_fingerprint_of_the_manuals_example_is_as_stated()
    {
        var entry = new ActorCluster.ChatRooms.OwnRoom("raku", 12, RoomRole.Member)
        {
            Head = 530,
            Read = 500,
            Unread = 21,
            At = DateTimeOffset.FromUnixTimeMilliseconds(1641305640000),
        };

        Assert.Equal(0xbefa0984c183988aUL, RoomListDelta.FingerprintOf(entry, "ann"));
    }

    [Theory]
    [InlineData("banned")]
    [InlineData("erased")]
    [InlineData("readmitted")]
    public async Task A_device_gets_nothing_from_the_time_in_which_its_user_was_no_member(string user)
    {
        var room = RoomName.Private(user);
        await _rooms.CreateAsync(room, "own");
        await AdmitAsync();
        var hello = HelloOf(await ListAsync(user));
        if (user == "erased")
            await node.Running.Get<IUserData>().EraseAsync(user);
        else
            await _rooms.DoAsync(room, "own", user == "banned" ? RoomAct.Ban : RoomAct.Remove, user);
        await _rooms.SayAsync(room, "own", "secret");
        if (user == "readmitted")
            await AdmitAsync();

        await using var device = await RawClient.GreetAsync(node.Running.Url, user, hello);
        var frame = await device.NextAsync();
        while ((string?)frame!["op"] == "rooms")
            frame = await device.NextAsync();
        if (user == "readmitted")
        {
            Assert.Equal("skip", (string?)frame["op"]);
            frame = await device.NextAsync("items");
        }

        Assert.Equal(
            user == "readmitted" ? "joined" : "NotInRoom",
            (string?)(frame["code"] ?? frame["items"]![0]!["kind"])
        );

        async Task AdmitAsync()
        {
            await _rooms.DoAsync(room, "own", RoomAct.Invite, user);
            await _rooms.JoinAsync(room, user);
        }
    }

    [Theory]
    [InlineData("delete", "seq")]
    [InlineData("edit", "seq")]
    [InlineData("react", "seq")]
    [InlineData("pinMessage", "seq")]
    [InlineData("read", "seq")]
    [InlineData("say", "reply")]
    public async Task A_command_from_before_a_rollback_acts_only_on_a_message_that_was_kept(string cmd, string field)
    {
        var name = $"restored-{cmd}";
        await _rooms.CreateAsync(name, name);
        var kept = (await _rooms.SayAsync(name, name, "kept")).Seq;
        var lostAt = (long)(await ListAsync(name))[0]!["at"]!;
        SpinWait.SpinUntil(() => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() > lostAt);
        var reused = (await _rooms.SayAsync(name, name, "another")).Seq;
        await using var device = await RawClient.GreetAsync(node.Running.Url, name);
        var command = $$""" "cmd":"{{cmd}}","room":"{{name}}","text":"👍","asOf":{"seq":{{reused}},"at":{{lostAt}}}""";

        var onReused = await device.AskAsync(1, $"{command},\"{field}\":{reused}");
        var onKept = await device.AskAsync(2, $"{command},\"{field}\":{kept},\"prev\":1");

        Assert.Equal(("NoSuchMessage", "ok"), ((string?)onReused["code"], (string?)onKept["op"]));
    }

    [Fact]
    public async Task A_device_discards_all_items_if_older_ones_have_replaced_its_own()
    {
        await _rooms.JoinAsync("twice", "ivy");
        await _rooms.SayAsync("twice", "ivy", "from the newer backup");
        var list = await ListAsync("ivy");
        list[0]!["at"] = (long)list[0]!["at"]! + 60_000;

        await using var device = await RawClient.GreetAsync(node.Running.Url, "ivy", HelloOf(list));

        Assert.Equal(0, (long)(await device.NextAsync("rewind"))["after"]!);
    }

    [Fact]
    public async Task A_status_that_is_sent_again_or_only_for_its_text_does_not_undo_a_later_one()
    {
        const string Away = """ "cmd":"status","show":"away" """;
        var presence = node.Running.Get<IPresence>();
        await using var first = await RawClient.GreetAsync(node.Running.Url, "joy");
        await first.AskAsync(1, Away);
        await first.AskAsync(2, """ "cmd":"watch","users":["joy"]""");
        while ((bool?)(await first.NextAsync("presence"))["people"]![0]!["online"] != true) { }
        await presence.SetAsync("joy", Availability.Busy);
        var hello = $$"""{"op":"hello","v":1,"token":"{{first.Welcome!["token"]}}"}""";
        await using var second = await RawClient.GreetAsync(node.Running.Url, "joy", hello);

        await second.AskAsync(1, Away);
        Assert.Equal(Availability.Busy, (await presence.OfAsync(["joy"]))[0].Show);
        await second.AskAsync(3, $$"""{{Away}},"text":"lunch","keepShow":true""");
        Assert.True(await presence.OfAsync(["joy"]) is [{ Show: Availability.Busy, Text: "lunch" }]);
        await second.AskAsync(4, $$"""{{Away}},"keepText":true""");
        Assert.True(await presence.OfAsync(["joy"]) is [{ Show: Availability.Away, Text: "lunch" }]);
    }

    [Fact]
    public async Task A_user_who_has_chosen_to_be_invisible_while_offline_is_not_online_before_that_is_stored()
    {
        var presence = node.Running.Get<IPresence>();
        await using var shy = await RawClient.GreetAsync(
            node.Running.Url,
            "shy",
            """{"op":"hello","v":1,"invisible":true}"""
        );
        await shy.AskAsync(1, """ "cmd":"ping" """);
        await Task.Delay(500);
        Assert.False((await presence.OfAsync(["shy"]))[0].IsOnline);

        await shy.AskAsync(2, """ "cmd":"status","show":"invisible" """);
        Assert.Null((await presence.OfAsync(["shy"]))[0].LastSeen);
        await presence.SetAsync("shy", Availability.Available);

        await Eventually.IsAsync(
            "it counts",
            async () => (await presence.OfAsync(["shy"]))[0].IsOnline,
            () => "offline"
        );
    }

    [Fact]
    public async Task Commands_that_added_no_item_undo_nothing_when_they_arrive_again_or_late()
    {
        await _rooms.CreateAsync("again", "lou");
        await _rooms.JoinAsync("again", "kay");
        await SayToKayAsync();
        await using var device = await RawClient.GreetAsync(node.Running.Url, "kay");
        await SendAllAsync();
        await _rooms.DoAsync("again", "lou", RoomAct.Remove, "kay");
        await SayToKayAsync();
        await _rooms.BlockAsync("kay", "ned");

        await SendAllAsync();
        await device.AskAsync(4, """ "cmd":"leave","direct":"max","upTo":2""");

        Assert.Equal(
            ["lou", "max", "ned"],
            (await ListAsync("kay")).Select(entry => (string?)entry!["direct"]).Order()
        );
        Assert.Single((await device.AskAsync(5, """ "cmd":"blocked" """))["blocked"]!.AsArray());

        async Task SayToKayAsync()
        {
            foreach (var user in (string[])["lou", "max", "ned"])
                await _rooms.SayAsync(RoomName.Direct("kay", user), user, "hello");
        }

        async Task SendAllAsync()
        {
            await device.AskAsync(1, """ "cmd":"join","room":"again" """);
            await device.AskAsync(2, """ "cmd":"leave","direct":"lou" """);
            await device.AskAsync(3, """ "cmd":"block","direct":"ned","off":true""");
        }
    }

    [Fact]
    public async Task A_subscription_streams_a_room_of_the_list_and_undoes_no_leave()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var user = await ChatUser.ConnectAsync("fay", node.Running.Url);
        var client = user.Client;
        var received = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        client.ItemsReceived += batch => received.TrySetResult(batch.Items[0].Text);
        await _rooms.JoinAsync("stays", "fay");
        await _rooms.JoinAsync("leaves", "fay");
        await _rooms.SayAsync(RoomName.Direct("fay", "gus"), "gus", "hello");
        await client.LeaveAsync(RoomAddress.Direct("gus"), cancel);

        await client.SubscribeAsync(RoomAddress.Direct("gus"), cancel: cancel);
        await Task.WhenAll(client.SubscribeAsync("stays", cancel: cancel), client.SayAsync("stays", "first", cancel));
        await client.SayAsync("stays", "first", cancel);
        var rejection = await Assert.ThrowsAsync<CommandRefusedException>(() =>
            Task.WhenAll(client.LeaveAsync("leaves", cancel), client.SubscribeAsync("leaves", cancel: cancel))
        );

        Assert.Equal(
            ("NotInRoom", "first"),
            (rejection.Code, await received.Task.WaitAsync(TimeSpan.FromSeconds(30), cancel))
        );
        Assert.Equal(["stays"], (await client.RoomsAsync(cancel)).Select(entry => entry.Room));
    }

    [Fact]
    public async Task A_node_hears_of_a_changed_list_before_presence_knows_of_the_connection()
    {
        var heard = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Running.Get<IChatHost>().RoomsChanged += user => _ = user == "hal" && heard.TrySetResult();

        await _rooms.SayAsync(RoomName.Direct("hal", "gus"), "gus", "hello");

        await heard.Task.WaitAsync(TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
    }

    private static string HelloOf(JsonArray list, int missed = 0)
    {
        foreach (var entry in list)
        {
            entry!["after"] = (long)entry["head"]! - missed;
            if (missed > 0)
                entry["at"] = 0;
        }

        return $$"""{"op":"hello","v":1,"rooms":{{list.ToJsonString()}}}""";
    }

    private async Task<JsonArray> ListAsync(string user)
    {
        await using var device = await RawClient.GreetAsync(node.Running.Url, user);
        return (await device.AskAsync(1, """ "cmd":"rooms" """))["rooms"]!.AsArray();
    }

    public sealed class Node : IAsyncLifetime
    {
        private readonly TempFolder _folder = new();
        private readonly AsyncLocal<bool> _isOfAConnection = new();
        private int _statements;

        /// <summary>The statements that connections have caused, without those of background tasks.</summary>
        public int Statements => _statements;

        internal RealNode Running { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Running = await RealNode.StartAsync(
                _folder,
                map: app =>
                    app.Use(
                        async (context, next) =>
                        {
                            _isOfAConnection.Value = true;
                            await next(context);
                        }
                    ),
                kinds: akka => akka.AddHocon(RecordingMailbox.Hocon, HoconAddMode.Prepend),
                configure: options =>
                    options.Store.BeforeAccess = () =>
                        Task.FromResult(Interlocked.Add(ref _statements, _isOfAConnection.Value ? 1 : 0))
            );

        public Task UntilCountedAsync()
        {
            const string Backlog = """
                SELECT (SELECT max(ordering) FROM ac_journal) - min(u.position, m.position)
                FROM ac_uncounted_state u, ac_mention_state m
                """;
            return Eventually.IsAsync(
                "no backlog",
                () => _folder.Execute(Backlog) is 0L,
                () => $"{_folder.Execute(Backlog)}"
            );
        }

        public async ValueTask DisposeAsync()
        {
            await Running.DisposeAsync();
            _folder.Dispose();
        }
    }
}
