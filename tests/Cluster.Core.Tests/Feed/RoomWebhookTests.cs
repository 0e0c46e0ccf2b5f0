using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Feed;

public sealed class RoomWebhookTests(ITestOutputHelper output)
{
    private const string Secret = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_receiver_that_is_down_then_slow_then_redirects_misses_nothing()
    {
        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Webhooks["CRM"] = new()
                {
                    Url = $"{url}hook",
                    Secret = $"the new secret of the hook,{Secret}",
                    Events = "Message.Sent, room.changed",
                    Timeout = TimeSpan.FromSeconds(1),
                },
        };
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        await rooms.JoinAsync("lobby", "eve");
        await rooms.SendAsync(
            "lobby",
            "eve",
            new("Grüße <b>") { Type = "card", Data = JsonElement.Parse("""{"n":1,"n":2}""") }
        );
        await rooms.DoAsync("lobby", "eve", RoomAct.Invite, "kim");
        await net.NotedAsync("Feed handler webhook-crm failed");
        using var receiver = new HttpListener { Prefixes = { url } };
        receiver.Start();

        var slow = await NextAsync();
        var redirected = await NextAsync();
        redirected.Response.Redirect($"{url}elsewhere");
        redirected.Response.Close();
        var message = await AcceptAsync();
        var invitation = await AcceptAsync();

        Assert.Equal(slow.Request.Headers["webhook-id"], message.Id);
        Assert.NotEqual(message.Id, invitation.Id);
        Assert.Equal("message.sent", message.Body.GetProperty("type").GetString());
        Assert.Equal("Grüße <b>", message.Body.GetProperty("data").GetProperty("text").GetString());
        Assert.Equal("""{"n":1,"n":2}""", $"{message.Body.GetProperty("data").GetProperty("data")}");
        Assert.Equal(
            """{"room":{"kind":"public","name":"lobby"},"seq":3,"user":"eve","act":"invite","whom":"kim"}""",
            $"{invitation.Body.GetProperty("data")}"
        );

        Task<HttpListenerContext> NextAsync() => receiver.GetContextAsync().WaitAsync(TestCluster.DefaultTimeout);

        async Task<(string Id, JsonElement Body)> AcceptAsync()
        {
            var context = await NextAsync();
            var (headers, body) = (
                context.Request.Headers,
                await new StreamReader(context.Request.InputStream).ReadToEndAsync()
            );
            var signed = Encoding.UTF8.GetBytes($"{headers["webhook-id"]}.{headers["webhook-timestamp"]}.{body}");
            Assert.Equal("/hook", context.Request.RawUrl);
            Assert.Equal(
                $"v1,{Convert.ToBase64String(HMACSHA256.HashData("0123456789abcdef0123456789abcdef"u8, signed))}",
                headers["webhook-signature"]!.Split(' ')[1]
            );
            context.Response.Close();
            return (headers["webhook-id"]!, JsonElement.Parse(body));
        }
    }

    [Theory]
    [InlineData("ftp://example.com/token", Secret, "message.sent", "Cluster:Webhooks:crm:Url")]
    [InlineData("https://example.com/token", "short", "message.sent", "Cluster:Webhooks:crm:Secret")]
    [InlineData("https://example.com/token", "the cluster's own secret", "message.sent", "Cluster:Webhooks:crm:Secret")]
    [InlineData("https://example.com/token", Secret, "message.send", "Cluster:Webhooks:crm:Events")]
    public void A_wrong_setting_is_named_without_quoting_secrets(string url, string secret, string events, string key)
    {
        var fault = Assert.Single(
            new RoomWebhookOptions
            {
                Url = url,
                Secret = secret,
                Events = events,
            }.Validate("crm", ["the cluster's own secret"])
        );

        Assert.StartsWith(key, fault, StringComparison.Ordinal);
        Assert.DoesNotContain("token", fault, StringComparison.Ordinal);
        Assert.DoesNotContain(secret, fault, StringComparison.Ordinal);
    }
}
