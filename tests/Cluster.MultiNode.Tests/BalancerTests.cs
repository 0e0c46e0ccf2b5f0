using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Program)]
public sealed class BalancerTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task Behind_HAProxy_and_nginx_people_sign_in_spread_over_three_nodes_and_outlive_one()
    {
        await using var cluster = new SampleCluster(0);
        for (var i = 1; i <= 3; i++)
            cluster.Nodes.Add(
                cluster.Add(
                    $"node{i}",
                    "--SignIn:Proxy:From",
                    "127.0.0.1",
                    "--SignIn:Proxy:Header",
                    "X-Forwarded-User",
                    "--SignIn:Register",
                    "true"
                )
            );
        await cluster.StartAsync();
        int[] ports = [TestPorts.Next(), TestPorts.Next()];
        await using Balancer haproxy = new("haproxy", ports[0], cluster),
            nginx = new("nginx", ports[1], cluster);
        var (ann, bob) = (await SignInAsync(haproxy, "ann"), await SignInAsync(nginx, "bob"));

        var kept = ann.GetAllCookies()["node"]!.Value;
        for (var i = 0; i < 3; i++)
            await (await AtAsync(kept, () => haproxy.Client(ann), tries: 1)).DisposeAsync();
        foreach (var node in cluster.Nodes)
        {
            await (await AtAsync(node.Name, () => haproxy.Client(Without("node", ann)), tries: 3)).DisposeAsync();
            await (await AtAsync(node.Name, () => nginx.Client(bob), tries: 60)).DisposeAsync();
        }

        await using (var negotiated = nginx.Client(bob, "?id=0"))
        {
            await negotiated.ConnectAsync();
            for (var i = 0; i < 8; i++)
                await (await AtAsync(negotiated.Node, () => nginx.Client(bob, "?id=1"), tries: 1)).DisposeAsync();
        }

        await using ClusterClient first = await AtAsync(kept, () => haproxy.Client(ann), tries: 1),
            second = await AtAsync(kept, () => nginx.Client(bob), tries: 60);
        await first.JoinAsync("lobby").WaitAsync(Patience);
        await second.JoinAsync("lobby").WaitAsync(Patience);
        await cluster.Nodes.Single(n => n.Name == kept).KillAsync();
        Assert.Equal(
            (3, 4),
            (
                await first.SayAsync("lobby", "Still here?").WaitAsync(Patience),
                await second.SayAsync("lobby", "Yes.").WaitAsync(Patience)
            )
        );
    }

    [Fact]
    public async Task Behind_nginx_a_file_store_that_fails_takes_no_node_out()
    {
        await using var cluster = new SampleCluster(0);
        var share = Directory.CreateDirectory(cluster.Folder.At("share")).FullName;
        string[] settings =
        [
            "--SignIn:Proxy:From",
            "127.0.0.1",
            "--SignIn:Register",
            "true",
            "--Cluster:Files:Store",
            "folder",
            "--Cluster:Files:Folder",
            share,
        ];
        for (var i = 1; i <= 3; i++)
            cluster.Nodes.Add(cluster.Add($"node{i}", settings));
        await cluster.StartAsync();
        await using var nginx = new Balancer("nginx", TestPorts.Next(), cluster);
        var ann = await SignInAsync(nginx, "ann");
        await using var client = nginx.Client(ann);
        await client.ConnectAsync();
        await client.JoinAsync("lobby");
        using var browser = nginx.Browser(ann);
        using var stored = await browser.PostAsync(
            "/api/chat/rooms/lobby/files?filename=cat.png",
            new ByteArrayContent([1, 2, 3])
        );
        var file = (string)JsonNode.Parse(await stored.Content.ReadAsStringAsync())!["id"]!;
        using var message = new StringContent(
            $$"""{"text":"","files":["{{file}}"]}""",
            Encoding.UTF8,
            "application/json"
        );
        (await browser.PostAsync("/api/chat/rooms/lobby/messages", message)).EnsureSuccessStatusCode();
        Assert.Equal([1, 2, 3], await browser.GetByteArrayAsync($"/api/chat/rooms/lobby/files/{file}"));

        Directory.Move(share, cluster.Folder.At("away"));

        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(
                HttpStatusCode.ServiceUnavailable,
                (await browser.GetAsync($"/api/chat/rooms/lobby/files/{file}")).StatusCode
            );
            Assert.Equal(HttpStatusCode.OK, (await browser.GetAsync("/")).StatusCode);
        }
    }

    private static async Task<CookieContainer> SignInAsync(Balancer balancer, string name)
    {
        await balancer.ReadyAsync();
        var cookies = new CookieContainer();
        using var browser = balancer.Browser(cookies);
        browser.DefaultRequestHeaders.Add("X-Forwarded-Proto", "http");
        browser.DefaultRequestHeaders.Add("X-Forwarded-User", "boss");
        Assert.Contains(
            "\"user\":null",
            await browser.GetStringAsync("/account/me?user=operator"),
            StringComparison.Ordinal
        );
        var asTyped = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        foreach (
            var inside in new[] { "Cluster/Status", "health/ready/", "CAMServer/healthcheck", "health/x/.%2E/live" }
        )
            Assert.Equal(
                HttpStatusCode.Forbidden,
                (await browser.GetAsync(new Uri(balancer.Url + inside, asTyped))).StatusCode
            );
        Assert.Equal(
            HttpStatusCode.Unauthorized,
            (await browser.GetAsync("/api/chat/rooms/health/messages")).StatusCode
        );
        using var withLongToken = new HttpRequestMessage(HttpMethod.Get, "/account/me");
        withLongToken.Headers.Add("Sec-WebSocket-Protocol", new string('x', 20_000 * 4 / 3));
        Assert.Equal(HttpStatusCode.OK, (await browser.SendAsync(withLongToken)).StatusCode);
        using var made = await browser.PostAsync(
            "/account/register",
            new StringContent(
                $$"""{"name":"{{name}}","password":"only for these tests"}""",
                Encoding.UTF8,
                "application/json"
            )
        );
        Assert.True(made.IsSuccessStatusCode, await made.Content.ReadAsStringAsync());
        Assert.All(cookies.GetAllCookies(), cookie => Assert.True(cookie.Secure, cookie.Name));
        return cookies;
    }

    private static async Task<ClusterClient> AtAsync(string node, Func<ClusterClient> make, int tries)
    {
        for (var i = 0; i < tries; i++)
        {
            var client = make();
            await client.ConnectAsync().WaitAsync(Patience);
            if (client.Node == node)
                return client;
            await client.DisposeAsync();
        }
        throw new InvalidOperationException($"None of {tries} connections came to {node}.");
    }

    private static CookieContainer Without(string name, CookieContainer cookies)
    {
        var rest = new CookieContainer();
        foreach (var cookie in cookies.GetAllCookies().Where(c => c.Name != name))
            rest.Add(cookie);
        return rest;
    }
}
