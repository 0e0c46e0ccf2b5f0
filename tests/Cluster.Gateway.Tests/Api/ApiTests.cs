using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Sessions;

namespace ActorCluster.Gateway.Tests;

public sealed class ApiTests(TokenApp app) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_document_describes_exactly_the_routes()
    {
        using var http = app.Http(token: null);

        var paths = JsonNode.Parse(await http.GetStringAsync("openapi.json"))!["paths"]!.AsObject();

        Assert.Equal(
            ClusterApiEndpoint.Routes(new()).Select(route => $"{route.Method} {route.Pattern}").Order(),
            paths
                .SelectMany(path =>
                    path.Value!.AsObject().Select(method => $"{method.Key.ToUpperInvariant()} {path.Key}")
                )
                .Order()
        );
    }

    [Fact]
    public async Task A_key_takes_effect_once_on_any_node_and_only_with_the_same_body()
    {
        using HttpClient one = app.Http(app.Token("Eva")),
            two = app.Http(app.Token("Eva"), node: 1),
            other = app.Http(app.Token("Fay"));
        Assert.Equal("200 1", await SendAsync(one, "POST rooms/keys", """{"title":"A"}""", "Idempotency-Key: c"));
        Assert.Equal("422 IdUsed", await SendAsync(two, "POST rooms/keys", """{"title":"B"}""", "Idempotency-Key: c"));
        await SendAsync(other, "PUT rooms/keys/members/me");

        Assert.Equal(
            "200 3",
            await SendAsync(one, "POST rooms/keys/messages", """{"text":"stamp"}""", "Idempotency-Key: k")
        );
        Assert.Equal(
            "200 3",
            await SendAsync(two, "POST rooms/%20keys/messages", """{ "text": "stamp" }""", "Idempotency-Key: \"k\"")
        );
        Assert.Equal(
            "422 IdUsed",
            await SendAsync(two, "POST rooms/keys/messages", """{"text":"stamp","data":1}""", "Idempotency-Key: k")
        );
        Assert.Equal(
            "200 4",
            await SendAsync(other, "POST rooms/keys/messages", """{"text":"stamp"}""", "Idempotency-Key: k")
        );
    }

    [Theory]
    [InlineData("POST rooms/faults/messages", """{"text":"spam"}""", "", "422 Filtered")]
    [InlineData("POST rooms/faults/messages", """{"txt":"hello"}""", "", "400 BadCommand")]
    [InlineData("POST rooms/faults/messages", """{"text":""", "", "400 BadCommand")]
    [InlineData("POST rooms/faults/messages", """{"text":"\ud800"}""", "", "400 BadCommand")]
    [InlineData(
        "POST rooms/faults/messages",
        """{"text":"","data":[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]}""",
        "",
        "400 DataTooDeep"
    )]
    [InlineData("GET search?text=a&since=yesterday", null, "", "400 BadCommand")]
    [InlineData("GET search?text=a&since=2027-01-31T09:00:00+01:00&until=2027-02-01", null, "", "200 ")]
    [InlineData("GET directory", null, "", "403 NotAllowed")]
    [InlineData("PUT rooms/faults/block", null, "", "400 BadCommand")]
    [InlineData("POST rooms/faults/messages", "LARGE", "", "413 BodyTooLarge")]
    [InlineData("POST rooms/faults/messages", """{"text":"a"}""", "Origin: https://evil.example", "403 ForeignOrigin")]
    [InlineData("POST rooms/faults/messages", """{"text":"a"}""", "Origin: null", "403 ForeignOrigin")]
    [InlineData("GET rooms/faults/events", null, "Sec-Fetch-Site: cross-site", "403 ForeignOrigin")]
    [InlineData("POST rooms/by-a-form", null, "", "415 NotJson")]
    [InlineData("GET rooms/faults/messages?limit=101", null, "", "400 BadCommand")]
    [InlineData("GET rooms/faults/messages?cursor=%21", null, "", "400 BadCommand")]
    [InlineData("GET rooms/faults/events", null, "Last-Event-ID: x", "400 BadCommand")]
    [InlineData("DELETE rooms/faults/messages/99", null, "", "404 NoSuchMessage")]
    [InlineData("GET rooms/%01node", null, "", "400 BadRoomName")]
    [InlineData("GET rooms/%03secret", null, "", "400 BadRoomName")]
    [InlineData("GET halls/faults", null, "", "404 NotFound")]
    [InlineData("PUT direct/nobody/members/me", null, "", "404 UnknownUser")]
    [InlineData("GET all-rooms", null, "", "403 NotAllowed")]
    public async Task Bad_input_gets_problem_details(string route, string? body, string header, string expected)
    {
        using var http = app.Http(app.Token("Gus"));
        await SendAsync(http, "PUT rooms/faults/members/me");

        Assert.Equal(
            expected,
            await SendAsync(http, route, body == "LARGE" ? $"\"{new string('x', 70_000)}\"" : body, header)
        );
    }

    [Fact]
    public async Task No_route_shows_a_room_to_a_stranger_or_works_without_a_user()
    {
        await app.Get<IChatRooms>().CreateAsync(RoomName.Private("vault"), "Owner");
        using HttpClient stranger = app.Http(app.Token("Ivy")),
            nobody = app.Http("not a token");

        foreach (var (method, pattern, _) in ClusterApiEndpoint.Routes(new()))
        {
            var route =
                $"{method} {pattern[1..].Replace("{kind}/{name}", "private/vault").Replace("{seq}", "1").Replace("{emoji}", "x")}?text=a";
            Assert.Equal("401 NoUser", await SendAsync(nobody, route));
            if (method == "GET" && route.Contains("vault"))
                Assert.Equal("403 NotInRoom", await SendAsync(stranger, route));
        }
    }

    [Theory]
    [InlineData("utf-8", true, false)]
    [InlineData("utf-16", true, false)]
    [InlineData("iso-8859-1", false, true)]
    public async Task A_body_is_read_in_the_encoding_that_it_has(string name, bool withMark, bool withCharset)
    {
        using var http = app.Http(app.Token("Jim"));
        var (encoding, room) = (Encoding.GetEncoding(name), $"a/b%2F {name}");
        await app.Get<IChatRooms>().JoinAsync(room, "Jim");
        var content = new ByteArrayContent([
            .. withMark ? encoding.GetPreamble() : [],
            .. encoding.GetBytes("{\r\n\"text\":\"Grüße\"}\r\n"),
        ]);
        content.Headers.ContentType = new("application/json", withCharset ? name : null);

        (await http.PostAsync($"rooms/{Uri.EscapeDataString(room)}/messages", content)).EnsureSuccessStatusCode();

        Assert.Equal("Grüße", (await app.Get<IChatRooms>().HistoryAsync(room))[^1].Text);
    }

    [Fact]
    public async Task A_stream_resumes_on_another_node_and_ends_with_the_membership()
    {
        var (rooms, room) = (app.Get<IChatRooms>(), RoomName.Private("stream"));
        await rooms.CreateAsync(room, "Owner");
        await rooms.SayAsync(room, "Owner", "before Kit came");
        await rooms.DoAsync(room, "Owner", RoomAct.Invite, "Kit");
        await rooms.JoinAsync(room, "Kit");
        using HttpClient one = app.Http(app.Token("Kit")),
            two = app.Http(app.Token("Kit"), node: 1);

        var first = await TakeAsync(2, EventsAsync(one, "private/stream/events?after=0"));
        await rooms.SayAsync(room, "Owner", "while away\n\ndata: forged");
        var second = new List<SseItem<string>>();
        await foreach (var received in EventsAsync(two, "private/stream/events?after=0", first[^1].EventId))
        {
            second.Add(received);
            if (second.Count != 2)
                continue;
            await rooms.DoAsync(room, "Owner", RoomAct.Remove, "Kit");
            await rooms.SayAsync(room, "Owner", "after Kit left");
        }

        Assert.Equal(
            ["ready 3", "item 4", "ready 4", "item 5", "item 6", "left 6"],
            first.Concat(second).Select(e => $"{e.EventType} {e.EventId!.Split('-')[0]}")
        );
        Assert.Equal("while away\n\ndata: forged", (string?)JsonNode.Parse(second[1].Data)!["text"]);
    }

    [Theory]
    [InlineData("Lou", 4, false)]
    [InlineData("Signed out of the stream", 3_600, true)]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_stream_ends_with_its_sign_in(string user, int seconds, bool isDisconnected)
    {
        await app.Get<IChatRooms>().JoinAsync("ending", user);
        using var http = app.Http(app.Token(user, TimeSpan.FromSeconds(seconds)), node: 1);
        using var response = await http.GetAsync("rooms/ending/events", HttpCompletionOption.ResponseHeadersRead);

        if (isDisconnected)
            Assert.Equal(1, (await app.Get<IClientSessions>().DisconnectUserAsync(user)).Connections);

        Assert.Contains(
            "event: ready",
            await response.Content.ReadAsStringAsync().WaitAsync(TimeSpan.FromSeconds(30)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_stream_that_is_ended_while_it_is_writing_ends_without_a_reset()
    {
        var rooms = app.Get<IChatRooms>();
        await rooms.JoinAsync("writing", "Wes");
        await Task.WhenAll(Enumerable.Range(0, 200).Select(number => rooms.SayAsync("writing", "Wes", $"{number}")));
        using var http = app.Http(app.Token("Wes"));
        for (var round = 0; round < 20; round++)
        {
            using var response = await http.GetAsync(
                "rooms/writing/events?after=0",
                HttpCompletionOption.ResponseHeadersRead
            );

            await app.Get<IClientSessions>().DisconnectUserAsync("Wes");

            Assert.Contains("event: ready", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_position_that_the_room_never_had_is_rewound()
    {
        await app.Get<IChatRooms>().JoinAsync("rewound", "Ned");
        using var http = app.Http(app.Token("Ned"));

        var first = (await TakeAsync(1, EventsAsync(http, "rooms/rewound/events", "50-0")))[0];

        Assert.Equal(("rewind", """{"after":1}"""), (first.EventType, first.Data));
    }

    [Fact]
    public async Task A_stream_says_that_it_skips_the_time_in_which_its_user_was_no_member()
    {
        var rooms = app.Get<IChatRooms>();
        var room = RoomName.Private("renewed");
        await rooms.CreateAsync(room, "Ola");
        await rooms.DoAsync(room, "Ola", RoomAct.Invite, "Renata");
        var joined = await rooms.JoinAsync(room, "Renata");
        await rooms.DoAsync(room, "Ola", RoomAct.Remove, "Renata");
        await rooms.DoAsync(room, "Ola", RoomAct.Invite, "Renata");
        await rooms.JoinAsync(room, "Renata");
        using var http = app.Http(app.Token("Renata"));

        var events = await TakeAsync(2, EventsAsync(http, "private/renewed/events", $"{joined.Seq}-0"));

        Assert.Equal(["ready", "skip"], events.Select(one => one.EventType));
    }

    [Fact]
    public async Task A_user_has_at_most_128_requests_under_way()
    {
        using var http = app.Http(app.Token("Oda"));
        await app.Get<IChatRooms>().JoinAsync("queue", "Oda");

        var calls = Enumerable
            .Range(0, 129)
            .Select(_ => SendAsync(http, "POST rooms/queue/messages", """{"text":"hold"}"""))
            .ToList();

        Assert.Equal("429 Busy", await await Task.WhenAny(calls));
        app.Held.SetResult();
        Assert.Equal(
            128,
            (await Task.WhenAll(calls)).Count(answer => answer.StartsWith("200", StringComparison.Ordinal))
        );
    }

    private static async Task<List<T>> TakeAsync<T>(int count, IAsyncEnumerable<T> all)
    {
        var taken = new List<T>();
        await foreach (var one in all)
        {
            taken.Add(one);
            if (taken.Count == count)
                break;
        }
        return taken;
    }

    private static async IAsyncEnumerable<SseItem<string>> EventsAsync(
        HttpClient http,
        string url,
        string? lastId = null
    )
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        if (lastId is not null)
            request.Headers.Add("Last-Event-ID", lastId);
        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
        var stream = await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(limit.Token);
        await foreach (var received in SseParser.Create(stream).EnumerateAsync(limit.Token))
            yield return received;
    }

    /// <summary>The status, and the answer's sequence number or the problem's code.</summary>
    private static async Task<string> SendAsync(HttpClient http, string route, string? body = null, string header = "")
    {
        using var request = new HttpRequestMessage(new HttpMethod(route.Split(' ')[0]), route.Split(' ')[1]);
        if (body is not null)
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        if (header.Split(": ") is [var name, var value])
            request.Headers.Add(name, value);
        using var response = await http.SendAsync(request);
        Assert.Equal(
            response.IsSuccessStatusCode ? "application/json" : "application/problem+json",
            response.Content.Headers.ContentType?.MediaType
        );
        var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        return $"{(int)response.StatusCode} {answer["seq"] ?? answer["code"]}";
    }
}
