using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class MistakenRequestTests(TokenApp app) : IAsyncLifetime
{
    private IChatRooms Rooms => app.Get<IChatRooms>();

    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("PUT conferences/slip/start", "reschedule", "'conference':'slip'", "'start':1900000000000")]
    [InlineData("PUT rooms/slip/data", "setData", "'room':'slip'", "'n':2")]
    [InlineData("POST rooms/slip/actions", "do", "'room':'slip'", "'act':'remove,ban','whom':'Slipper'")]
    [InlineData("POST rooms/slip-too", "create", "'room':'slip-too'", "'private':true")]
    public async Task A_mistake_gets_the_same_rejection_by_every_transport(
        string route,
        string command,
        string address,
        string fields
    )
    {
        var token = app.Token("Slipper");
        await Rooms.JoinAsync("slip", "Slipper");
        await app.Get<IConferences>().ScheduleAsync("slip", "Slipper");
        using var http = app.Http(token);
        await using var socket = await app.BrowserAsync(token);
        await using var hub = await HubAsync(token);

        var problem = await SendAsync(http, route, $"{{{fields}}}");
        var error = await socket.AskAsync(1, Json($"'cmd':'{command}',{address},{fields}"));
        var thrown = await Assert.ThrowsAsync<HubException>(() =>
            hub.InvokeAsync<object>("Command", command, Json($"{{{address},{fields}}}"))
        );

        Assert.Equal((400, "BadCommand"), ((int?)problem["status"], (string?)problem["code"]));
        Frames.Told(error, "err", "BadCommand", (string)problem["detail"]!);
        Assert.EndsWith($"BadCommand: {problem["detail"]}", thrown.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET search?text=a&since=20991231", null, "since")]
    [InlineData("GET search?text=a&until=2099", null, "until")]
    [InlineData("GET search?text=a&author=Ann&author=Bob", null, "author")]
    [InlineData("GET search?text=a&autor=Ann", null, "author")]
    [InlineData("GET search?text=a&room=typo", null, "room")]
    [InlineData("GET search?text=a&before=10", null, "cursor")]
    [InlineData("GET rooms?offset=50", null, "cursor")]
    [InlineData("GET users?users=Ann&text=b", null, "text")]
    [InlineData("GET rooms/typo/messages?after=1&before=3", null, "before")]
    [InlineData("GET rooms/typo/messages?since=2027-01-01", null, "since")]
    [InlineData("GET rooms/typo/members?behind=Ann", null, "cursor")]
    [InlineData("GET rooms/typo/members?invited=true", null, "invited")]
    [InlineData("PUT rooms/typo/data?type=t", null, "type")]
    [InlineData("PUT direct/Bob/block", "{'off':true}", "off")]
    [InlineData("PUT rooms/typo/messages/2/reactions/x", "{'off':true}", "off")]
    [InlineData("PATCH rooms/typo/messages/2", "{'seq':3,'text':'a'}", "seq")]
    [InlineData("POST rooms/typo/messages", "{'room':'other','text':'a'}", "room")]
    [InlineData("POST rooms/messages", "{'text':'the client has removed a dot from the path'}", "text")]
    [InlineData("POST rooms/%2E/messages", "{}", "'.'")]
    [InlineData("POST direct/./messages", "{}", "'.'")]
    [InlineData("DELETE rooms/typo/messages/2/reactions/.%2e", null, "'..'")]
    public async Task A_mistake_in_path_or_query_is_named(string route, string? body, string named)
    {
        await Rooms.JoinAsync("typo", "Typist");
        await Rooms.SayAsync("typo", "Typist", "stays");
        using var http = app.Http(app.Token("Typist"));

        var problem = await SendAsync(http, route, body);

        Assert.Equal(400, (int?)problem["status"]);
        Assert.Contains(named, (string?)problem["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_may_begin_before_a_message_and_other_parameters_are_ignored()
    {
        await Rooms.JoinAsync("paged", "Pager");
        for (var i = 0; i < 5; i++)
            await Rooms.PinMessageAsync("paged", "Pager", (await Rooms.SayAsync("paged", "Pager", "needle")).Seq);
        using var http = app.Http(app.Token("Pager"));
        const string Query = "before=5&limit=2&limit=2&user=x&_=1&offset=0";

        var first = await SendAsync(http, $"GET rooms/paged/messages?{Query}");
        var second = await SendAsync(http, $"GET rooms/paged/messages?{Query}&cursor={first["next"]}");
        var found = await SendAsync(http, $"GET rooms/paged/search?text=needle&{Query}");
        var pinned = await SendAsync(http, $"GET rooms/paged/pins?{Query}");

        Assert.Equal(
            [3, 4, 1, 2],
            first["items"]!.AsArray().Concat(second["items"]!.AsArray()).Select(item => (int)item!["seq"]!)
        );
        Assert.Equal([4, 2], found["found"]!.AsArray().Select(hit => (int)hit!["item"]!["seq"]!));
        Assert.Equal([4, 2], pinned["found"]!.AsArray().Select(hit => (int)hit!["item"]!["seq"]!));
    }

    [Fact]
    public async Task No_new_room_is_named_by_dots_but_an_existing_one_stays_usable()
    {
        var token = app.Token("Dot");
        await using var socket = await app.BrowserAsync(token);
        await using var hub = await HubAsync(token);
        using var http = app.Http(token);
        string[] commands =
        [
            "'cmd':'join','room':'.'",
            "'cmd':'create','room':' .. '",
            "'cmd':'create','private':'.'",
            "'cmd':'join','conference':'..'",
            "'cmd':'schedule','conference':'.'",
        ];

        foreach (var (i, command) in commands.Index())
            Frames.Told(await socket.AskAsync(i + 1, Json(command)), "err", "BadRoomName", "'.'");
        var thrown = await Assert.ThrowsAsync<HubException>(() =>
            hub.InvokeAsync<object>("Command", "join", Json("{'room':'..'}"))
        );
        Assert.Contains("BadRoomName: ", thrown.Message, StringComparison.Ordinal);
        Assert.Equal("BadRoomName", (string?)(await SendAsync(http, "POST rooms/%20.", "{}"))["code"]);
        Assert.False((await Assert.ThrowsAsync<ChatRoomException>(() => Rooms.JoinAsync(".", "Dot"))).IsTransient);
        Assert.Equal("ok", (string?)(await socket.AskAsync(6, Json("'cmd':'join','room':'...'")))["op"]);

        await app.Get<IChatHost>()
            .ExecuteAsync(".", new JoinCommand("Founder"), new CommandIds().Next(), IRoomHost.Unordered);
        Assert.Equal(2, (int?)(await socket.AskAsync(7, Json("'cmd':'join','room':'.'")))["seq"]);
        Assert.Equal(3, (int?)(await SendAsync(http, "POST rooms/%20./messages", "{'text':'a'}"))["seq"]);
    }

    [Fact]
    public async Task A_cursor_with_a_null_character_does_not_reach_the_database()
    {
        await Rooms.JoinAsync("nul", "Nul");
        await using var socket = await app.BrowserAsync(app.Token("Nul"));

        Frames.Told(
            await socket.AskAsync(1, Json(@"'cmd':'members','room':'nul','limit':5,'behind':'a\u0000'")),
            "err",
            "BadCommand",
            "behind"
        );
        await Assert.ThrowsAsync<ArgumentException>("behind", () => Rooms.InvitedAsync("nul", "a\0"));
        await Assert.ThrowsAsync<ArgumentException>("after", () => Rooms.ListAsync("a\0"));
        await Assert.ThrowsAsync<ArgumentException>("after", () => Rooms.ListAsync("a\ud800"));
    }

    private static string Json(string text) => text.Replace('\'', '"');

    /// <summary>Sends the path as it is written, which <see cref="Uri"/> does not by default.</summary>
    private static async Task<JsonNode> SendAsync(HttpClient http, string route, string? body = null)
    {
        var asWritten = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        var url = new Uri($"{http.BaseAddress}{route.Split(' ')[1]}", asWritten);
        using var request = new HttpRequestMessage(new HttpMethod(route.Split(' ')[0]), url);
        if (body is not null)
            request.Content = new StringContent(Json(body), Encoding.UTF8, "application/json");
        using var response = await http.SendAsync(request);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }

    private async Task<HubConnection> HubAsync(string token)
    {
        var hub = new HubConnectionBuilder()
            .AddJsonProtocol(TokenApp.WithReflection)
            .WithUrl(new Uri(app.Url(), "/hubs/rooms"), http =>
                http.AccessTokenProvider = () => Task.FromResult<string?>(token)
            )
            .Build();
        await hub.StartAsync();
        return hub;
    }
}
