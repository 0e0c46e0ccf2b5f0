using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using Microsoft.Data.Sqlite;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>
/// Sessions of the sample's accounts, which are ended on one node or in the database while they are in use on another
/// node.
/// </summary>
[Trait(Needs.Name, Needs.Processes)]
public sealed class SessionTests : IAsyncDisposable
{
    private static readonly TimeSpan EndsWithin = TimeSpan.FromSeconds(10);

    private readonly SampleCluster _cluster = new(2);
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false });

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _cluster.DisposeAsync();
    }

    [Fact]
    public async Task A_sign_out_ends_one_session_and_a_reset_or_a_lock_all_of_an_account()
    {
        await _cluster.StartAsync();
        var (phone, laptop, omar) = (
            await CookieAsync("register", "Nora"),
            await CookieAsync("sign-in", "Nora"),
            await CookieAsync("register", "Omar")
        );
        using var onPhone = await ConnectAsync(phone);
        using var onLaptop = await ConnectAsync(laptop);
        using var ofOmar = await ConnectAsync(omar);

        (await SendAsync(_cluster[0], HttpMethod.Post, "sign-out", phone, "{}")).EnsureSuccessStatusCode();
        await EndsAsync(onPhone, phone);
        Assert.Equal(("Nora", "ok"), (await UserOfAsync(laptop), await PingAsync(onLaptop)));

        Execute("DELETE FROM sample_account WHERE name = 'Nora'");
        var anew = await CookieAsync("register", "Nora");
        await EndsAsync(onLaptop, laptop);
        Assert.Equal(("Nora", "ok"), (await UserOfAsync(anew), await PingAsync(ofOmar)));

        Execute("UPDATE sample_account SET password = NULL, is_admin = 0 WHERE name = 'Omar'");
        await EndsAsync(ofOmar, omar);
    }

    private static async Task<string?> PingAsync(ClientWebSocket socket)
    {
        await socket.SendAsync(
            """{"op":"cmd","id":1,"cmd":"ping"}"""u8.ToArray(),
            WebSocketMessageType.Text,
            true,
            default
        );
        string? op;
        while ((op = (string?)(await ReceiveAsync(socket))["op"]) == "spread") { }
        return op;
    }

    private static async Task<JsonNode> ReceiveAsync(ClientWebSocket socket)
    {
        var buffer = new byte[16_384];
        var got = await socket.ReceiveAsync(buffer, default).WaitAsync(EndsWithin);
        return JsonNode.Parse(buffer.AsSpan(0, got.Count))!;
    }

    private async Task EndsAsync(ClientWebSocket socket, string cookie)
    {
        var since = Stopwatch.StartNew();
        Assert.Equal("SignedOut", (string?)(await ReceiveAsync(socket))["code"]);
        Assert.Null(await UserOfAsync(cookie));
        TestContext.Current.TestOutputHelper!.WriteLine($"ended after {since.ElapsedMilliseconds} ms");
    }

    private async Task<ClientWebSocket> ConnectAsync(string cookie)
    {
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Cookie", cookie);
        await socket.ConnectAsync(new Uri($"ws://{_cluster[1].Clients.Authority}/ws"), default);
        await socket.SendAsync("""{"op":"hello","v":1}"""u8.ToArray(), WebSocketMessageType.Text, true, default);
        Assert.Equal("welcome", (string?)(await ReceiveAsync(socket))["op"]);
        return socket;
    }

    private async Task<string> CookieAsync(string action, string name)
    {
        using var answer = await SendAsync(
            _cluster[0],
            HttpMethod.Post,
            action,
            null,
            $$"""{"name":"{{name}}","password":"correct horse"}"""
        );
        return answer.EnsureSuccessStatusCode().Headers.GetValues("Set-Cookie").Single().Split(';')[0];
    }

    private async Task<string?> UserOfAsync(string cookie)
    {
        using var answer = await SendAsync(_cluster[1], HttpMethod.Get, "me", cookie);
        return (string?)JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["user"];
    }

    private async Task<HttpResponseMessage> SendAsync(
        SampleNode node,
        HttpMethod method,
        string action,
        string? cookie,
        string? json = null
    )
    {
        using var request = new HttpRequestMessage(method, new Uri(node.Clients, $"/account/{action}"));
        if (json is not null)
            request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        if (cookie is not null)
            request.Headers.Add("Cookie", cookie);
        try
        {
            return await _http.SendAsync(request);
        }
        catch (HttpRequestException cause)
        {
            throw new HttpRequestException($"No answer to {action}. {await node.DescribeAsync()}", cause);
        }
    }

    private void Execute(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={_cluster.Store};Pooling=false");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        Assert.Equal(1, command.ExecuteNonQuery());
    }
}
