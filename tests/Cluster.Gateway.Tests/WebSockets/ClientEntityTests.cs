using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorCluster.Client;
using ActorCluster.Entities;
using ActorCluster.Sessions;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// The application's entities over the client protocol, on a real node. Each test has a user and an entity of its own.
/// </summary>
public sealed class ClientEntityTests(TallyServer server) : IClassFixture<TallyServer>
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    private readonly string _user = $"user{Guid.NewGuid():N}";
    private readonly string _id = $"tally{Guid.NewGuid():N}";
    private readonly Channel<EntityEvent> _events = Channel.CreateUnbounded<EntityEvent>();

    private string Address => $"\"kind\":\"tally\",\"entity\":\"{_id}\"";

    [Fact]
    public async Task A_client_sends_reads_and_follows_as_its_user()
    {
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(5));
        await using var client = await ConnectAsync();
        var tally = client.Entity("tally", _id);

        var view = await tally.GetAsync();
        _ = Follow(tally, view.Seq);
        var seq = await tally.SendAsync("add", JsonElement.Parse("""{"amount":7}"""));

        var happened = await NextEventAsync();
        Assert.Equal(("""{"sum":5}""", 1, 2), (view.State.GetRawText(), view.Seq, seq));
        Assert.Equal((2, _user, "added"), (happened.Seq, happened.User, happened.Name));
        Assert.Equal($$"""{"amount":7,"by":"{{_user}}"}""", happened.Data.GetRawText());
    }

    [Fact]
    public async Task A_deletion_ends_a_clients_stream_and_rejects_its_later_calls()
    {
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(5));
        await using var client = await ConnectAsync();
        var tally = client.Entity("tally", _id);
        var following = Follow(tally, 0);
        await NextEventAsync();

        await server.Tallies.DeleteAsync(_id);

        foreach (
            var call in new[]
            {
                following,
                Follow(tally, 0),
                tally.GetAsync(),
                tally.SendAsync("add", JsonElement.Parse("""{"amount":7}""")),
            }
        )
        {
            var failure = await Assert.ThrowsAsync<CommandRefusedException>(() => call.WaitAsync(s_limit));
            Assert.Equal(("Rejected", "Deleted"), (failure.Code, failure.Message));
        }
    }

    [Theory]
    [InlineData("shut")]
    [InlineData("hidden")]
    [InlineData("unknown")]
    [InlineData("tally")]
    public async Task All_that_is_not_allowed_gets_the_same_rejection(string kind)
    {
        server.Policy.Rules[_user] = _ => Task.FromResult(false);
        await using var client = await ConnectAsync();
        var entity = client.Entity(kind, _id);

        Task[] tries =
        [
            entity.SendAsync("add", JsonElement.Parse("""{"amount":1}""")),
            entity.GetAsync(),
            Follow(entity, 0),
        ];

        foreach (var tried in tries)
        {
            var refused = await Assert.ThrowsAsync<CommandRefusedException>(() => tried.WaitAsync(s_limit));
            Assert.Equal(
                (ErrorCodes.NotAllowed, "You may not do that with this entity."),
                (refused.Code, refused.Message)
            );
        }
    }

    [Theory]
    [InlineData("'name':'clear'", "NotAllowed", "may not")]
    [InlineData("'name':'add','data':{'amount':-1}", "Rejected", "TooLow")]
    [InlineData("'name':'fail'", "Faulted", "log")]
    [InlineData("'name':'subtract'", "UnknownCommand", "'subtract'")]
    [InlineData(
        "'name':'ActorCluster.Gateway.Tests.TallyCommand+Add','data':{'amount':1}",
        "UnknownCommand",
        "no command"
    )]
    [InlineData("'name':'add'", "BadData", "amount")]
    [InlineData("'name':'add','data':{'amount':'many'}", "BadData", "$.amount")]
    [InlineData("'name':'add','data':{'amount':null}", "BadData", "$.amount")]
    [InlineData("'name':'add','data':{'amount':13}", "BadData", "not accepted")]
    [InlineData("'name':'add','data':null", "BadData", "null")]
    [InlineData("'name':'add','data':[1]", "BadData", "'add'")]
    [InlineData("'name':'label','data':{'text':null}", "BadData", "$.text")]
    [InlineData("'name':'label','data':{'note':'n'}", "BadData", "text")]
    [InlineData("'name':'label','data':{'text':'\\ud800'}", "BadData", "'label'")]
    [InlineData("'name':'label','data':{'text':'LONG'}", "DataTooLarge", "32768")]
    [InlineData("'name':'label','data':[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]", "DataTooDeep", "16")]
    [InlineData("'data':{}", "BadCommand", "name of a command")]
    [InlineData("'name':'add','entity':'a\\nb'", "BadCommand", "1 to 128")]
    [InlineData("'name':'add','kind':7", "BadCommand", "a kind")]
    public async Task A_bad_command_is_told_why_and_stores_nothing(string fields, string code, string says)
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        var sent = fields.Replace('\'', '"').Replace("LONG", new string('x', 33_000), StringComparison.Ordinal);

        var answer = await client.AskAsync(1, $"\"cmd\":\"entityCommand\",{Address},{sent}");

        Frames.Told(answer, "err", code, says);
        Assert.False((bool)answer["retry"]!);
        Assert.DoesNotContain("secret", answer.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(0, (await server.Tallies.GetAsync(_id)).Seq);
    }

    [Theory]
    [InlineData("""{"$type":"clear","text":"x"}""")]
    [InlineData("""{"$type":"System.IO.FileInfo, System.Runtime","text":"x"}""")]
    public async Task Only_its_name_chooses_the_type_of_a_command(string data)
    {
        await using var client = await ConnectAsync();
        var tally = client.Entity("tally", _id);
        _ = Follow(tally, 0);

        await tally.SendAsync("label", JsonElement.Parse(data));

        Assert.Equal("labelled", (await NextEventAsync()).Name);
    }

    [Theory]
    [InlineData("""{"text":"x"}""")]
    [InlineData("""{"text":"x","about":{"amount":1,"$type":"added"}}""")]
    public async Task A_resent_command_is_recognized_although_the_server_generates_one_of_its_values(string data)
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        var command = $"\"cmd\":\"entityCommand\",{Address},\"name\":\"label\",\"data\":{data}";

        Assert.Equal(1, (long?)(await client.AskAsync(1, command))["seq"]);
        Assert.Equal(1, (long?)(await client.AskAsync(1, command))["seq"]);
    }

    [Fact]
    public async Task A_stream_begins_with_the_time_of_its_cursor_although_the_entity_does_not_know_it()
    {
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(2));
        var first = await server.Tallies.ListenAsync(_id).FirstAsync();
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);

        var reply = await client.AskAsync(1, $"\"cmd\":\"follow\",{Address},\"after\":1");

        Assert.Equal(first.At.ToUnixTimeMilliseconds(), (long?)reply["at"]);
    }

    [Fact]
    public async Task A_command_that_is_resent_on_another_connection_takes_effect_once()
    {
        await using var first = await RawClient.GreetAsync(server.Node.Url, _user);
        await AddAsync(first, id: 4, amount: 3);
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(10));
        await using var second = await RawClient.GreetAsync(
            server.Node.Url,
            _user,
            $$"""{"op":"hello","v":1,"token":"{{first.Token}}"}"""
        );

        var again = await AddAsync(second, id: 4, amount: 3);

        Assert.Equal(1, (long)again["seq"]!);
        Assert.Equal(new EntityView<Tally>(new(13), 2), await server.Tallies.GetAsync(_id));
    }

    [Fact]
    public async Task A_stream_has_each_event_once_through_broken_connections()
    {
        using var relay = new TcpRelay(server.Node.Url.Port);
        await using var client = await ConnectAsync(new Uri($"http://127.0.0.1:{relay.Port}"));
        var tally = client.Entity("tally", _id);
        _ = Follow(tally, 0);
        await tally.SendAsync("add", JsonElement.Parse("""{"amount":1}"""));

        var sending = Enumerable
            .Range(0, 20)
            .Select(_ => tally.SendAsync("add", JsonElement.Parse("""{"amount":2}""")))
            .ToList();
        await Task.WhenAny(sending);
        relay.Reset();
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(100));
        await Task.WhenAll(sending).WaitAsync(s_limit);
        await tally.SendAsync("add", JsonElement.Parse("""{"amount":1000}"""));

        for (var seq = 1; seq <= 23; seq++)
            Assert.Equal(seq, (await NextEventAsync()).Seq);
        Assert.Equal(new EntityView<Tally>(new(1141), 23), await server.Tallies.GetAsync(_id));
        Assert.Equal(1, client.FailOvers);
    }

    [Theory]
    [InlineData(9, 0, 2)]
    [InlineData(2, 1, 0)]
    public async Task A_cursor_that_is_not_in_the_history_is_moved_back(long after, long at, long expected)
    {
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(2));
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);

        var answer = await client.AskAsync(1, $"\"cmd\":\"follow\",{Address},\"after\":{after},\"at\":{at}");

        Assert.Equal(expected, (long)answer["after"]!);
    }

    [Fact]
    public async Task A_recheck_holds_events_back_and_ends_the_stream_that_is_denied()
    {
        await using var client = await FollowingAsync();
        var asked = new TaskCompletionSource();
        var decision = new TaskCompletionSource<bool>();
        server.Policy.Rules[_user] = _ =>
        {
            asked.SetResult();
            return decision.Task;
        };

        var recheck = server.Node.Get<IClientSessions>().RecheckUserAsync(_user);
        await asked.Task.WaitAsync(s_limit);
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));
        decision.SetResult(false);

        Assert.Equal(1, (await recheck).Connections);
        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("unfollowed"))["code"]);
    }

    [Fact]
    public async Task A_recheck_that_is_repeated_for_a_slow_policy_counts_the_stream_that_the_repeat_ends()
    {
        await using var client = await FollowingAsync();
        var first = new TaskCompletionSource<bool>();
        var calls = 0;
        server.Policy.Rules[_user] = async _ =>
        {
            if (Interlocked.Increment(ref calls) == 1)
                return await first.Task;
            first.TrySetResult(true);
            await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));
            return false;
        };

        Assert.Equal(1, (await server.Node.Get<IClientSessions>().RecheckUserAsync(_user)).Connections);
    }

    [Fact]
    public async Task A_read_that_is_under_way_shows_nothing_from_after_a_recheck_that_denies_it()
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        server.Policy.Rules[_user] = async _ =>
        {
            server.Policy.Rules[_user] = _ => Task.FromResult(false);
            await server.Node.Get<IClientSessions>().RecheckUserAsync(_user);
            await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));
            return true;
        };

        var answer = await client.AskAsync(1, $"\"cmd\":\"{EntityFields.State}\",{Address}");

        Assert.Equal("NotAllowed", (string?)answer["code"]);
    }

    [Fact]
    public async Task A_review_ends_a_stream_when_the_policy_denies_it_and_not_when_it_fails()
    {
        await using var client = await FollowingAsync();
        var reviews = server.Node.Get<ClusterGateway>().Reviews;
        server.Policy.Rules[_user] = _ => throw new InvalidOperationException("The database is away.");
        await reviews.RunAsync(Environment.TickCount64 + Subscriber.ReviewEveryMs);

        server.Policy.Rules[_user] = _ => Task.FromResult(false);
        await reviews.RunAsync(Environment.TickCount64 + Subscriber.ReviewEveryMs);

        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("unfollowed"))["code"]);
    }

    [Fact]
    public async Task A_stream_goes_on_after_a_recheck_that_allows_it()
    {
        await using var client = await FollowingAsync();

        var result = await server.Node.Get<IClientSessions>().RecheckUserAsync(_user);
        await server.Tallies.SendAsync(_id, new TallyCommand.Add(1));

        Assert.Equal(0, result.Connections);
        await client.NextAsync("event");
    }

    [Fact]
    public async Task A_renewed_sign_in_ends_the_stream_that_is_denied_with_it()
    {
        server.Policy.Rules[_user] = user => Task.FromResult(user.HasClaim("sid", "first"));
        await using var client = await FollowingAsync();

        await client.SendAsync($$"""{"op":"cmd","id":2,"cmd":"renew","accessToken":"{{_user}}/second"}""");

        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("unfollowed"))["code"]);
    }

    [Fact]
    public async Task An_erasure_ends_the_streams_of_the_user()
    {
        await using var client = await FollowingAsync();

        server.Node.Get<Commands.ChatHostFeature>().Host.RaiseUserErased(_user);

        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("unfollowed"))["code"]);
    }

    [Fact]
    public async Task A_policy_that_fails_rejects_for_now()
    {
        await using var client = await FollowingAsync();
        server.Policy.Rules[_user] = _ => throw new InvalidOperationException("a secret of the policy");

        var answer = await AddAsync(client, id: 2, amount: 1);
        await server.Node.Get<IClientSessions>().RecheckUserAsync(_user);

        foreach (var frame in (JsonObject[])[answer, await client.NextAsync("unfollowed")])
            Assert.Equal(("Unavailable", true), ((string)frame["code"]!, (bool)frame["retry"]!));
        Assert.Equal(0, (await server.Tallies.GetAsync(_id)).Seq);
    }

    [Fact]
    public async Task A_slow_policy_does_not_reorder_commands()
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        var first = new TaskCompletionSource<bool>();
        var calls = 0;
        server.Policy.Rules[_user] = _ => Interlocked.Increment(ref calls) == 1 ? first.Task : Task.FromResult(true);

        await client.SendAsync(
            $$$"""{"op":"cmd","id":1,"cmd":"entityCommand",{{{Address}}},"name":"add","data":{"amount":1}}"""
        );
        await Eventually.IsAsync("the policy is asked", () => calls == 1, () => $"{calls}");
        var second = AddAsync(client, id: 2, amount: 2);
        await Eventually.IsAsync("the policy is asked again", () => calls == 2, () => $"{calls}");
        first.SetResult(true);

        Assert.Equal(2, (long)(await second)["seq"]!);
    }

    [Fact]
    public async Task Commands_count_against_the_rate_limit_of_the_user()
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        var id = 0;

        while ((string?)(await AddAsync(client, ++id, amount: 0))["code"] == "Rejected")
            Assert.True(id < 2 * TallyServer.CommandsPerMinute);

        Assert.InRange(id, TallyServer.CommandsPerMinute + 1, 2 * TallyServer.CommandsPerMinute);
    }

    [Fact]
    public async Task A_connection_follows_a_limited_number_of_entities()
    {
        await using var client = await RawClient.GreetAsync(server.Node.Url, _user);
        var follow = $"\"cmd\":\"follow\",{Address},\"after\":0";
        for (var id = 1; id <= GatewayLimits.EntitiesPerSession; id++)
            await client.SendAsync($$"""{"op":"cmd","id":{{id}},{{follow}}}""");
        for (var id = 1; id <= GatewayLimits.EntitiesPerSession; id++)
            await client.NextAsync("ok");

        Frames.Told(await client.AskAsync(200, follow), "err", "TooManyEntities", "100");
        await client.AskAsync(201, "\"cmd\":\"unfollow\",\"stream\":7");

        Assert.Equal("ok", (string?)(await client.AskAsync(202, follow))["op"]);
    }

    [Fact]
    public async Task A_guest_reaches_no_entity()
    {
        await using var host = await ConnectAsync();
        await host.Conference(_id).JoinAsync();
        var pass = GuestPass.For(await host.Conference(_id).CreateGuestLinkAsync(), "Kim");
        await using var guest = new ClusterClient(
            new()
            {
                Hosts = [server.Node.Url],
                Path = "/ws/guest",
                AccessToken = pass,
            }
        );
        await guest.ConnectAsync();
        var tally = guest.Entity("tally", _id);

        Task[] tries =
        [
            tally.SendAsync("add", JsonElement.Parse("""{"amount":1}""")),
            tally.GetAsync(),
            Follow(tally, 0),
        ];

        foreach (var tried in tries)
            Assert.Contains(
                "A guest",
                (await Assert.ThrowsAsync<CommandRefusedException>(() => tried.WaitAsync(s_limit))).Message,
                StringComparison.Ordinal
            );
    }

    [Theory]
    [InlineData("raised", """{"step":4}""")]
    [InlineData("added", """{"amount":4}""")]
    [InlineData("added", """{"amount":4,"by":"nobody","dropped":true}""")]
    public void An_older_event_goes_out_as_it_is_today(string name, string json)
    {
        var stored = new JsonItem(1, 1, new NamedJson(name, System.Text.Encoding.UTF8.GetBytes(json)), User: null);

        var sent = server.Node.Get<ClusterGateway>().Kinds.Find("tally")!.Upgraded(stored).Content;

        Assert.Equal(
            ("added", """{"amount":4,"by":"nobody"}"""),
            (sent.Name, System.Text.Encoding.UTF8.GetString(sent.Json))
        );
    }

    private async Task<ClusterClient> ConnectAsync(Uri? url = null)
    {
        var client = new ClusterClient(new() { Hosts = [url ?? server.Node.Url], User = _user });
        await client.ConnectAsync();
        return client;
    }

    private async Task<RawClient> FollowingAsync()
    {
        var client = await RawClient.GreetAsync(server.Node.Url, _user);
        Assert.Equal("ok", (string?)(await client.AskAsync(1, $"\"cmd\":\"follow\",{Address},\"after\":0"))["op"]);
        return client;
    }

    private Task<JsonObject> AddAsync(RawClient client, long id, int amount) =>
        client.AskAsync(id, $"\"cmd\":\"entityCommand\",{Address},\"name\":\"add\",\"data\":{{\"amount\":{amount}}}");

    private Task Follow(ClientEntity entity, long after) =>
        entity.FollowAsync(after, happened => _events.Writer.TryWrite(happened));

    private Task<EntityEvent> NextEventAsync() => _events.Reader.ReadAsync().AsTask().WaitAsync(s_limit);
}
