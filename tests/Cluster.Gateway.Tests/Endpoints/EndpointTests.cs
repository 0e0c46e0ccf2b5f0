using System.Text.Json.Nodes;
using ActorCluster.Gateway.Tests.Hosts;
using Microsoft.AspNetCore.Builder;

namespace ActorCluster.Gateway.Tests;

public class EndpointTests(SharedNode shared) : IClassFixture<SharedNode>
{
    [Fact]
    public async Task A_serving_node_is_live_and_ready()
    {
        using var http = new HttpClient();
        Assert.Equal((200, "live"), await HealthAsync(http, shared.Url, "/health/live"));
        Assert.Equal((200, "ready"), await HealthAsync(http, shared.Url, "/health/ready"));
    }

    [Fact]
    public async Task Balancers_are_told_to_pass_by_a_node_that_drains_or_stops()
    {
        await using var node = await TestNode.StartAsync();
        using var http = new HttpClient();
        Assert.Equal("""{"status":200}""", await http.GetStringAsync(new Uri(node.Url, "/CAMServer/healthcheck")));
        node.Host.IsDraining = true;
        Assert.Equal((503, "the node is draining"), await HealthAsync(http, node.Url, "/CAMServer/healthcheck"));
        await node.LeaveAsync();
        Assert.Equal((503, "the node is stopping"), await HealthAsync(http, node.Url, "/CAMServer/healthcheck"));
    }

    [Fact]
    public async Task The_status_has_the_shape_that_operators_scripts_read()
    {
        using var http = new HttpClient();
        var status = JsonNode.Parse(await http.GetStringAsync(new Uri(shared.Url, "/cluster/status")))!.AsObject();
        Assert.Equal(
            "node,incarnation,mode,store,storeFault,view,members,shards,singletons,joinBlockedBy,lastDecisions,lastEnd,"
                + "activeEntities,witnesses,brokenLinks,settings,"
                + "policyFault,findings,tasks",
            string.Join(',', status.Select(field => field.Key))
        );
        Assert.Equal(
            "name,incarnation,status,reachable,link,clients,downReason,emptyBy",
            string.Join(',', status["members"]![0]!.AsObject().Select(field => field.Key))
        );
        Assert.Equal("""{"type":"room","owner":"node1","count":256}""", status["shards"]![0]!.ToJsonString());
        Assert.Equal("""{"version":1,"differences":[]}""", status["settings"]!.ToJsonString());
    }

    [Fact]
    public async Task A_node_that_stops_is_live_but_not_ready_and_sends_clients_elsewhere()
    {
        await using var node = await TestNode.StartAsync();
        using var http = new HttpClient();
        await using var client = await RawClient.GreetAsync(node.Url, "ada");
        await client.AskAsync(1, "\"cmd\":\"join\",\"room\":\"r\"");
        node.Cluster.IsHeldUp = true;
        await client.SendAsync("""{"op":"cmd","id":2,"cmd":"say","room":"r","text":"hi"}""");
        await client.AskAsync(3, "\"cmd\":\"presence\",\"users\":[\"ada\"]"); // Behind it, so that the say has arrived.
        var leaving = node.LeaveAsync();
        Assert.Equal("The node is stopping.", (string?)(await client.NextAsync("goaway"))["reason"]);
        Assert.Empty(await client.RestAsync());
        await leaving;
        Assert.Equal((503, "the node is stopping"), await HealthAsync(http, node.Url, "/health/ready"));
        Assert.Equal((200, "live"), await HealthAsync(http, node.Url, "/health/live"));
        await using var late = await RawClient.OpenAsync(node.Url, "bob");
        Frames.Told(Assert.Single(await late.RestAsync()), "bye", "NotServing", "try the next host");
        node.Cluster.IsHeldUp = false;
        Assert.Equal(2, node.Cluster.Room("r").Journal.Count); // What was under way was not lost.
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_client_that_says_nothing_holds_a_stopping_node_up_for_two_seconds_at_most()
    {
        await using var node = await TestNode.StartAsync();
        await using var silent = await RawClient.OpenAsync(node.Url, "silent");
        await using var deaf = await RawClient.GreetAsync(node.Url, "deaf"); // Never closes its side.
        await node.LeaveAsync().WaitAsync(TimeSpan.FromSeconds(4));
        Assert.Equal("goaway", (string?)Assert.Single(await deaf.RestAsync())["op"]);
    }

    [Theory] // Origin of the page | Host of the request, empty for the node's own | whether it may connect
    [InlineData(null, "", true)] // A program, no page.
    [InlineData("http://NODE", "", true)]
    [InlineData("http://localhost:PORT", "", true)] // As the page was opened by another name of the same machine.
    [InlineData("https://chat.example.com", "chat.example.com", true)] // The page of a proxy that ends TLS.
    [InlineData("https://pages.example.com", "", true)] // Configured.
    [InlineData("http://gone.example:8080", "", true)] // Of a node that went down lately.
    [InlineData("http://evil.example", "", false)]
    [InlineData("http://localhost:1", "", false)]
    [InlineData("http://evil.example", "chat.example.com", false)]
    [InlineData("https://pages.example.com:444", "", false)]
    [InlineData("null", "", false)] // A page from a file or out of a sandbox.
    public async Task A_page_of_a_foreign_origin_may_not_connect(string? origin, string host, bool mayConnect)
    {
        origin = origin
            ?.Replace("NODE", shared.Url.Authority, StringComparison.Ordinal)
            .Replace("PORT", $"{shared.Url.Port}", StringComparison.Ordinal);
        await using var page = await RawClient.OpenAsync(shared.Url, "ada", origin, host);
        await page.SendAsync("""{"op":"hello","v":1}""");
        if (mayConnect)
            await page.NextAsync("welcome");
        else
            Frames.Told(
                await page.NextAsync("bye"),
                "bye",
                "ForeignOrigin",
                "may not connect here; serve them from a node, or add their origin to Cluster:Origins."
            );
    }

    [Fact]
    public async Task One_connection_more_than_the_limit_is_refused_until_one_ends()
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { ConnectionsMax = 2 }
        );
        await using var first = await RawClient.GreetAsync(node.Url, "ada");
        await using (await RawClient.GreetAsync(node.Url, "bob"))
        {
            Assert.Equal(
                (
                    503,
                    "Node node1 has 2 connections, which is its limit (Cluster:Limits:Connections); try the next host.\n"
                ),
                await UpgradeAsync(node.Url)
            );
            await using var page = await RawClient.OpenAsync(node.Url, "eve", $"{node.Url}".TrimEnd('/'));
            Frames.Told(await page.NextAsync("bye"), "bye", "Full", "Node node1 has 2 connections");
        }
        await Eventually.IsAsync(
            "there is a place again",
            async () => (await UpgradeAsync(node.Url)).Status == 101,
            () => "503"
        );
    }

    [Fact]
    public async Task Routes_without_the_gateways_services_are_refused_at_the_start_with_the_mend()
    {
        await using var app = WebApplication.CreateSlimBuilder().Build();
        foreach (
            var map in new Action[]
            {
                () => app.MapClusterGateway("/ws"),
                app.MapClusterHealth,
                () => app.MapClusterStatus(),
            }
        )
            Assert.Contains(
                "services.AddClusterGateway()",
                Assert.Throws<InvalidOperationException>(map).Message,
                StringComparison.Ordinal
            );
    }

    /// <summary>Asks for a WebSocket as a program would; what is said when it is refused.</summary>
    private static async Task<(int Status, string Reason)> UpgradeAsync(Uri url)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(url, "/ws?user=ada"));
        foreach (
            var (name, value) in new[]
            {
                ("Connection", "Upgrade"),
                ("Upgrade", "websocket"),
                ("Sec-WebSocket-Version", "13"),
                ("Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ=="),
            }
        )
            request.Headers.TryAddWithoutValidation(name, value);
        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var status = (int)answer.StatusCode;
        return (status, status == 101 ? "" : await answer.Content.ReadAsStringAsync());
    }

    private static async Task<(int Status, string Reason)> HealthAsync(HttpClient http, Uri url, string path)
    {
        using var answer = await http.GetAsync(new Uri(url, path));
        var report = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        Assert.Equal((int)answer.StatusCode, (int)report["status"]!);
        return ((int)answer.StatusCode, (string)report["reason"]!);
    }
}
