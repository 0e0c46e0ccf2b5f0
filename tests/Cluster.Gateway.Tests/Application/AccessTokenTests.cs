using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Claims;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

public sealed class AccessTokenTests(TokenApp app) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_token_of_one_node_is_accepted_by_another_and_is_in_no_log()
    {
        var (first, second) = (app.Token("Tia"), app.Token("Tia", TimeSpan.FromHours(2)));

        await using var tia = await app.BrowserAsync(first, node: 1);
        var renewed = await tia.AskAsync(1, $"\"cmd\":\"renew\",\"accessToken\":\"{second}\"");

        Assert.Equal(("Tia", "two"), ((string?)tia.Welcome!["user"], (string?)tia.Welcome["node"]));
        Assert.Equal(
            [app.Url(0), app.Url(1)],
            tia.Welcome["hosts"]!.AsArray().Select(host => new Uri((string)host!["url"]!))
        );
        Assert.InRange((long)tia.Welcome["expiresInMs"]!, 3_500_000, 3_600_000);
        Assert.InRange((long)renewed["expiresInMs"]!, 7_100_000, 7_200_000);
        Assert.Contains(app.Log, line => line.StartsWith("Request starting", StringComparison.Ordinal));
        foreach (var secret in (string[])[first, second, Base64Url.EncodeToString(Encoding.UTF8.GetBytes(first))])
            Assert.DoesNotContain(app.Log, line => line.Contains(secret[^40..], StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_client_that_came_by_another_name_is_not_told_addresses_that_nobody_has_configured()
    {
        using var socket = new System.Net.WebSockets.ClientWebSocket();
        socket.Options.SetRequestHeader("Authorization", $"Bearer {app.Token("Paz")}");
        socket.Options.SetRequestHeader("Host", $"chat.example.com:{app.Url().Port}");
        await socket.ConnectAsync(new Uri($"ws://{app.Url().Authority}/ws"), default);
        await socket.SendAsync(
            """{"op":"hello","v":1}"""u8.ToArray(),
            System.Net.WebSockets.WebSocketMessageType.Text,
            true,
            default
        );

        var buffer = new byte[4_096];
        var received = await socket.ReceiveAsync(buffer, default);

        Assert.Equal("[]", JsonNode.Parse(buffer.AsSpan(0, received.Count))!["hosts"]!.ToJsonString());
        Assert.Single(app.Log, line => line.Contains("Set Cluster:Node:Clients", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("none", "sign in first")]
    [InlineData("foreign", "not accepted")]
    [InlineData("expired", "not accepted")]
    [InlineData("locked", "may not connect")]
    [InlineData("nameless", "UserIdClaim")]
    public async Task A_browser_is_told_why_it_is_turned_away(string token, string reason)
    {
        await using var client = await app.BrowserAsync(TokenOf(token, "Ulf"));

        Assert.Equal(("bye", "NoUser"), ((string?)client.Welcome!["op"], (string?)client.Welcome["code"]));
        Assert.Contains(reason, (string)client.Welcome["message"]!, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("foreign", "NoUser")]
    [InlineData("expired", "NoUser")]
    [InlineData("locked", "NoUser")]
    [InlineData("other", "OtherUser")]
    public async Task A_renewal_is_checked_like_a_new_connection(string token, string code)
    {
        await using var client = await app.BrowserAsync(app.Token("Vic"));

        var answer = await client.AskAsync(1, $"\"cmd\":\"renew\",\"accessToken\":\"{TokenOf(token, "Vic")}\"");

        Assert.Equal((code, false), ((string?)answer["code"], (bool)answer["retry"]!));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task Only_a_renewed_connection_outlives_its_first_token()
    {
        await using var renewed = await app.BrowserAsync(app.Token("Wes", TimeSpan.FromSeconds(4)));
        await renewed.AskAsync(1, $"\"cmd\":\"renew\",\"accessToken\":\"{app.Token("Wes")}\"");
        await using var other = await app.BrowserAsync(app.Token("Wes", TimeSpan.FromSeconds(5)));

        Assert.Equal("Expired", (string?)(await other.RestAsync())[^1]["code"]);
        Assert.Equal("ok", (string?)(await renewed.AskAsync(2, "\"cmd\":\"ping\""))["op"]);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task The_client_library_outlives_its_tokens_on_one_connection()
    {
        var (issued, changes) = (0, new ConcurrentQueue<Client.ConnectionChange>());
        await using var client = new Client.ClusterClient(
            new()
            {
                Hosts = [app.Url()],
                AccessToken = _ =>
                    new(app.Token("Xan", TimeSpan.FromSeconds(Interlocked.Increment(ref issued) == 1 ? 6 : 2_000))),
            }
        );
        client.ConnectionChanged += changes.Enqueue;
        await client.ConnectAsync();

        await using var witness = await app.BrowserAsync(app.Token("Xan", TimeSpan.FromSeconds(7)));
        await witness.RestAsync();
        await client.JoinAsync("renewed");
        await client.SayWithDataAsync("renewed", "still here", "note", JsonElement.Parse("[1]"));

        Assert.IsType<Client.ConnectionChange.Connected>(Assert.Single(changes));
        Assert.Equal("[1]", $"{(await app.Get<IChatRooms>().HistoryAsync("renewed"))[^1].Data}");
    }

    [Fact]
    public async Task The_client_library_ends_with_a_reason_if_its_first_token_has_expired()
    {
        await using var client = new Client.ClusterClient(
            new() { Hosts = [app.Url()], AccessToken = _ => new(TokenOf("expired", "Yan")!) }
        );

        Assert.Equal(
            "NoUser",
            (await Assert.ThrowsAsync<Client.ClusterClientException>(() => client.ConnectAsync())).Code
        );
    }

    [Theory]
    [InlineData(null, "17", "Ann Lee")]
    [InlineData("Identity.Name", "ann", null)]
    [InlineData("sub", "17", "Ann Lee")]
    [InlineData("oid", "a-1", "Ann Lee")]
    [InlineData("missing", null, null)]
    public void The_application_chooses_the_claims(string? claim, string? user, string? displayName)
    {
        var mapped = new Claim("http://schemas.microsoft.com/identity/claims/objectidentifier", "a-1");
        mapped.Properties["http://schemas.xmlsoap.org/ws/2005/05/identity/claimproperties/ShortTypeName"] = "oid";
        var identity = new ClaimsIdentity(
            [new(ClaimTypes.Name, "ann"), new(ClaimTypes.NameIdentifier, "17"), new("name", "Ann Lee"), mapped],
            "test"
        );

        var credentials = Credentials.FromRequest(
            new Microsoft.AspNetCore.Http.DefaultHttpContext { User = new(identity) },
            new() { UserIdClaim = claim }
        );

        Assert.Equal((user, displayName), (credentials.User, credentials.DisplayName));
    }

    private string? TokenOf(string kind, string user) =>
        kind switch
        {
            "foreign" => "eyJhbGciOiJub25lIn0.e30.",
            "expired" => app.Token(user, TimeSpan.FromSeconds(-5)),
            "locked" => app.Token(user, null, new Claim(ClaimTypes.Role, "locked")),
            "nameless" => app.Token(new string('x', 65)),
            "other" => app.Token("Mallory"),
            _ => null,
        };
}
