using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class RoomHubTests(TokenApp app) : IAsyncLifetime
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);
    private static readonly JsonSerializerOptions s_json = new()
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static MatrixTheoryData<HttpTransportType, bool> Clients =>
        new([HttpTransportType.WebSockets, HttpTransportType.LongPolling], [false, true]);

    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [MemberData(nameof(Clients))]
    public async Task A_client_chats_and_resumes_on_another_node_from_its_cursor(
        HttpTransportType transport,
        bool isMessagePack
    )
    {
        var room = $"hub {transport} {isMessagePack}";
        await using var one = await ConnectAsync("Pia", 0, transport, isMessagePack);
        await using var two = await ConnectAsync("Pia", 1, transport, isMessagePack);
        var said = new
        {
            room,
            text = "<b>héllo</b>",
            key = "k1",
            data = new
            {
                price = 2.5,
                tags = new[] { "a" },
                count = 3,
            },
        };

        await CommandAsync(one, "join", new { room });
        Assert.Equal(2, (int)(await CommandAsync(one, "say", said))["seq"]!);
        Assert.Equal(2, (int)(await CommandAsync(two, "say", said))["seq"]!);
        var first = await ListenAsync(one, new { room, after = 1 }, count: 2);
        await CommandAsync(one, "say", new { room, text = new string('é', 8_000) });
        await CommandAsync(one, "leave", new { room });
        await CommandAsync(one, "join", new { room });
        var second = await ListenAsync(two, new { room, cursor = (string)first[^1]["cursor"]! }, count: 2);

        Assert.Equal(["ready", "item", "ready", "item"], first.Concat(second).Select(sent => (string)sent["event"]!));
        Assert.Equal("<b>héllo</b>", (string)first[1]["data"]!["text"]!);
        Assert.Equal("""{"price":2.5,"tags":["a"],"count":3}""", first[1]["data"]!["data"]!.ToJsonString());
        Assert.Equal(3, (int)second[1]["data"]!["seq"]!);
        Assert.Equal([2, 3], (
                await CommandAsync(
                    two,
                    "history",
                    new
                    {
                        room,
                        before = 4,
                        limit = 2,
                    }
                )
            )["items"]!.AsArray().Select(item => (int)item!["seq"]!));
        Assert.Equal(
            "Pia",
            (string)(await CommandAsync(two, "members", new { room, limit = 5 }))["members"]![0]!["user"]!
        );
    }

    [Fact]
    public async Task A_stream_shows_only_what_its_user_may_read_and_ends_with_the_membership()
    {
        var (rooms, room) = (app.Get<IChatRooms>(), RoomName.Private("hub-vault"));
        await rooms.CreateAsync(room, "Owner");
        await rooms.SayAsync(room, "Owner", "before Quin came");
        await using var quin = await ConnectAsync("Quin");
        var fields = new { @private = "hub-vault", after = 0 };
        Assert.Contains(
            "NotInRoom: ",
            (await Assert.ThrowsAsync<HubException>(() => ListenAsync(quin, fields, 1))).Message
        );
        await rooms.DoAsync(room, "Owner", RoomAct.Invite, "Quin");
        await CommandAsync(quin, "join", fields);

        List<string> seen = [];
        using var limit = new CancellationTokenSource(s_patience);
        await foreach (var sent in quin.StreamAsync<JsonElement>("Listen", fields, limit.Token))
        {
            seen.Add($"{sent.GetProperty("event")} {sent.GetProperty("cursor").GetString()!.Split('-')[0]}");
            if (seen.Count != 2)
                continue;
            await rooms.DoAsync(room, "Owner", RoomAct.Remove, "Quin");
            await rooms.SayAsync(room, "Owner", "after Quin left");
        }

        Assert.Equal(["ready 3", "item 4", "item 5", "left 5"], seen);
    }

    [Theory]
    [InlineData("say", """{"room":"hub faults","text":"spam"}""", "Filtered: No spam, Rae.")]
    [InlineData("say", """{"room":"hub faults"}""", "BadCommand: say needs a text")]
    [InlineData("say", """{"room":"hub faults","text":"\ud800"}""", "BadCommand: The fields have half")]
    [InlineData("say", """{"room":"hub faults","text":"","key":" "}""", "BadCommand: An idempotency key")]
    [InlineData(
        "say",
        """{"room":"hub faults","text":"","data":[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]}""",
        "DataTooDeep: "
    )]
    [InlineData("say", """{"direct":"outage","text":""}""", " (retry): ")]
    [InlineData("join", "lobby", "BadCommand: The fields must be an object")]
    [InlineData("join", """{"room":"\u0001node"}""", "BadRoomName: ")]
    [InlineData("typing", """{"room":"hub faults"}""", "BadCommand: The hub does not support typing")]
    [InlineData("shout", null, "BadCommand: Unknown cmd")]
    [InlineData(null, null, "BadCommand: Unknown cmd")]
    public async Task Bad_input_fails_the_call_with_its_code_and_the_connection_stays(
        string? name,
        string? fields,
        string expected
    )
    {
        await using var rae = await ConnectAsync("Rae");

        Assert.Contains(
            expected,
            (await Assert.ThrowsAsync<HubException>(() => CommandAsync(rae, name, fields))).Message
        );

        Assert.NotNull((await CommandAsync(rae, "rooms", null))["rooms"]);
    }

    [Theory]
    [InlineData("1e400", "\"1e400\"")]
    [InlineData("9007199254740993", "9007199254740993")]
    [InlineData("""{"a":1,"a":2}""", """{"a":2}""")]
    public async Task No_stored_data_breaks_the_connection_of_a_reader(string data, string expected)
    {
        await using var sam = await ConnectAsync("Sam");
        await CommandAsync(sam, "join", new { room = "hub data" });
        var seq = (int)(await CommandAsync(sam, "say", $$"""{"room":"hub data","text":"","data":{{data}}}"""))["seq"]!;

        var events = await ListenAsync(sam, new { room = "hub data", after = seq - 1 }, count: 2);

        Assert.Equal(expected, events[1]["data"]!["data"]!.ToJsonString());
    }

    [Theory]
    [InlineData(false, null, HttpStatusCode.Unauthorized)]
    [InlineData(true, "https://evil.example", HttpStatusCode.Forbidden)]
    public async Task A_stranger_or_a_page_of_another_origin_cannot_connect(
        bool isSignedIn,
        string? origin,
        HttpStatusCode expected
    )
    {
        using var http = app.Http(isSignedIn ? app.Token("Tom") : null);
        if (origin is not null)
            http.DefaultRequestHeaders.Add("Origin", origin);

        Assert.Equal(expected, (await http.PostAsync("/hubs/rooms/negotiate?negotiateVersion=1", null)).StatusCode);
        Assert.Equal(expected, (await http.GetAsync("/hubs/rooms")).StatusCode);
    }

    [Theory]
    [InlineData("Uma", HttpTransportType.WebSockets, 4, "reconnecting")]
    [InlineData("Val", HttpTransportType.LongPolling, 4, "reconnecting")]
    [InlineData("Signed out of the hub", HttpTransportType.WebSockets, 3_600, "closed")]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_connection_ends_with_its_sign_in(
        string user,
        HttpTransportType transport,
        int seconds,
        string expected
    )
    {
        await (await ConnectAsync("Warm", 1, transport)).DisposeAsync(); // A process's first connection may take longer than the token lasts.
        await using var client = await ConnectAsync(user, 1, transport, lasts: TimeSpan.FromSeconds(seconds));
        var ended = new TaskCompletionSource<string>();
        client.Reconnecting += _ => Task.FromResult(ended.TrySetResult("reconnecting"));
        client.Closed += _ => Task.FromResult(ended.TrySetResult("closed"));

        if (expected == "closed")
        {
            await CommandAsync(client, "rooms", null);
            Assert.Equal(1, (await app.Get<IClientSessions>().DisconnectUserAsync(user)).Connections);
        }

        Assert.Equal(expected, await ended.Task.WaitAsync(s_patience));
    }

    [Theory]
    [InlineData("Xia", "rooms")]
    [InlineData("Yul", "own")]
    public async Task A_hub_connection_counts_in_presence_while_it_lasts(string user, string hub)
    {
        await using var unwanted = await ConnectAsync("Unwanted", hub: "own");
        var client = await ConnectAsync(user, 1, hub: hub);

        await OnlineAsync(user);
        await client.DisposeAsync();
        await OnlineAsync();

        Task OnlineAsync(params string[] expected) =>
            Eventually.IsAsync(
                $"[{string.Join(' ', expected)}] is online",
                async () => (await app.Get<IPresence>().OnlineAsync([user, "Unwanted"])).SequenceEqual(expected),
                () => "others"
            );
    }

    private static async Task<JsonNode> CommandAsync(HubConnection hub, string? name, object? fields) =>
        JsonSerializer.SerializeToNode(await hub.InvokeAsync<object>("Command", name, fields), s_json)!;

    private static async Task<List<JsonNode>> ListenAsync(HubConnection hub, object fields, int count)
    {
        using var limit = new CancellationTokenSource(s_patience);
        List<JsonNode> events = [];
        await foreach (var sent in hub.StreamAsync<object>("Listen", fields, limit.Token))
        {
            events.Add(JsonSerializer.SerializeToNode(sent, s_json)!);
            if (events.Count == count)
                break;
        }
        return events;
    }

    private async Task<HubConnection> ConnectAsync(
        string user,
        int node = 0,
        HttpTransportType transport = HttpTransportType.WebSockets,
        bool isMessagePack = false,
        TimeSpan? lasts = null,
        string hub = "rooms"
    )
    {
        var token = app.Token(user, lasts);
        var builder = new HubConnectionBuilder()
            .WithAutomaticReconnect()
            .WithUrl(new Uri(app.Url(node), $"/hubs/{hub}"), transport, http =>
                http.AccessTokenProvider = () => Task.FromResult<string?>(token)
            );
        var connection = (
            isMessagePack ? builder.AddMessagePackProtocol() : builder.AddJsonProtocol(TokenApp.WithReflection)
        ).Build();
        await connection.StartAsync();
        return connection;
    }
}
