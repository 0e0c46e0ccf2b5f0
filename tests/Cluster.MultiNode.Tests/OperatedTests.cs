using System.Collections.Concurrent;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// The sample server as somebody runs it who comes from CAMServer: by his file, with the tool, and with a collector.
/// </summary>
[Collection(nameof(NodeProcesses))]
public sealed class OperatedTests : IAsyncDisposable
{
    private readonly SampleCluster _cluster = new(0);
    private readonly ConcurrentQueue<string> _collected = [];

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Two_nodes_start_from_a_cam_ini_and_obey_the_tool_alone()
    {
        await using var collector = await CollectAsync();
        string[] with =
        [
            "--Cluster:Import:CamIni",
            _cluster.Folder.At("cam.ini"),
            "--OTEL_EXPORTER_OTLP_ENDPOINT",
            collector.Urls.Single(),
            "--OTEL_EXPORTER_OTLP_PROTOCOL",
            "http/protobuf",
            "--Cluster:Webhooks:crm:Url",
            $"{collector.Urls.Single()}/hook",
            "--Cluster:Webhooks:crm:Secret",
            "a secret of its own",
            "--Cluster:Webhooks:crm:Events",
            "message.sent",
            "--Cluster:Import:Encoding",
            "shift_jis",
        ];
        _cluster.Nodes.AddRange(_cluster.Add("localhost", with), _cluster.Add("127.0.0.1", with));
        File.WriteAllText(_cluster.Folder.At("token"), SampleCluster.Secret + "\r\n");
        File.WriteAllText(
            with[1],
            $"cam.clusterHosts=localhost:{_cluster[0].Clients.Port};{_cluster[1].Clients.Authority}\r\ncam.clusterHostsDesc=東京;[red]<b>大阪\u001b[2J\r\n",
            CodePagesEncodingProvider.Instance.GetEncoding(932)!
        );
        await _cluster.StartAsync();

        await using (var client = new ClusterClient(new() { Hosts = [_cluster[1].Clients], User = "ann" }))
        {
            await client.ConnectAsync();
            Assert.Equal(["東京", "[red]<b>大阪 [2J"], client.Servers.Select(server => server.Description));
            await SaysAsync("[red]<b>大阪 [2J", "nodes");
            await SaysAsync("is in BackEnd mode", "mode", "127.0.0.1", "backend");
            await Await.UntilAsync(
                "the client at the front",
                TimeSpan.FromSeconds(20),
                () => Task.FromResult(client.Node == "localhost"),
                () => Task.FromResult(client.Node)
            );
        }
        await VerbsAsync();
        await StrangersAsync();

        Assert.Equal("", await _cluster.StopAsync());
        Assert.All(
            ["actorcluster.room.call.duration", "actorcluster.job.duration", "process announce", "room/Say"],
            name => Assert.Contains(name, string.Concat(_collected), StringComparison.Ordinal)
        );
        Assert.DoesNotContain(
            SampleCluster.Secret,
            _cluster[0].Log + _cluster[1].Log + File.ReadAllText(_cluster.Folder.At("bundle.json")),
            StringComparison.Ordinal
        );
    }

    private async Task VerbsAsync()
    {
        var (_, id) = await RunAsync("jobs", "submit", "announce", "lobby: Back at noon");
        await SaysAsync("message 2", "jobs", "--id", id);
        Assert.Equal((1, "The job is done.\n"), await RunAsync("jobs", "cancel", id));
        await FeedVerbsAsync();
        await SaysAsync("moves to 127.0.0.1", "move", "lobby", "--to", "127.0.0.1");
        await SaysAsync("lobby", "rooms", "--node", "127.0.0.1");
        await SaysAsync("node-controller runs on 127.0.0.1", "switch", "--to", "127.0.0.1");
        await SaysAsync("is draining", "drain", "127.0.0.1", "--within", "600");
        await SaysAsync("accepts work again", "undrain", "127.0.0.1");
        await SaysAsync("have version", "settings", "set", "affinity", "user");
        await SaysAsync("""{"key":"Cluster:Affinity","value":"User","from":"operator"}""", "settings", "--json");
        await SaysAsync("is not a known setting", "settings", "set", "Secret", SampleCluster.Secret);
        await SaysAsync("conferences: none", "conferences");
        await SaysAsync("drain 127.0.0.1 within 00:10:00", "audit");
        await SaysAsync("ann.zip", "user", "export", "ann", _cluster.Folder.At("ann.zip"));
        using (var export = ZipFile.OpenRead(_cluster.Folder.At("ann.zip")))
            Assert.Equal(["profile.json", "messages.json"], export.Entries.Select(entry => entry.Name));
        Assert.NotEqual(0, (await RunAsync("user", "erase", "Ann", "--yes")).Item1);
        await SaysAsync(
            "No data is stored for the user 'Ann'",
            "user",
            "export",
            "Ann",
            _cluster.Folder.At("nobody.zip")
        );
        await SaysAsync("stuckEffects: none", "effects");
        foreach (var verb in new[] { "retry", "skip" })
            await SaysAsync("is not among the stuck effects", "effects", verb, $"{Guid.NewGuid()}");
        await SaysAsync("Pair or Cause", "effects", "skip", $"{Guid.NewGuid()}", "--scope", "all");
        await SaysAsync("Add --yes", "user", "erase", "ann");
        await SaysAsync("User ann is erased", "user", "erase", "ann", "--yes");
        await SaysAsync("Done", "user", "erasures");
        await SaysAsync("bundle.json", "bundle", _cluster.Folder.At("bundle.json"));
    }

    /// <summary>The webhook's receiver rejects the job's message.</summary>
    private async Task FeedVerbsAsync()
    {
        await SaysAsync("room/lobby", "feed");
        var id = $"{JsonNode.Parse((await RunAsync("feed", "--json")).Said)!["stuck"]![0]!["event"]}";
        Assert.Equal(
            (0, $"Event {id} (room/lobby, seq 2) is being retried.\n"),
            await RunAsync("feed", "retry", "webhook-crm", id)
        );
        Assert.Equal(64, (await RunAsync("feed", "skip", "crm", id)).Code);
        Assert.Equal(0, (await RunAsync("feed", "skip", "webhook-crm", id)).Code);
        Assert.Equal(1, (await RunAsync("feed", "skip", "webhook-crm", id)).Code);
        await SaysAsync($"retry event {id} of feed handler webhook-crm", "audit", "--json");
        await SaysAsync($"done. Event {id} (room/lobby, seq 2) is skipped", "audit", "--json");
    }

    private async Task StrangersAsync()
    {
        await SaysAsync("for another cluster", "nodes", "--cluster", "abc");
        File.WriteAllText(_cluster.Folder.At("token"), "another secret");
        Assert.Equal(
            (64, "actorcluster: The token was not signed with this cluster's Cluster:Secret.\n"),
            await RunAsync("drain", "localhost")
        );

        using var http = new HttpClient { BaseAddress = _cluster[0].Clients };
        var stale = new ToolToken([SampleCluster.Secret]).Issue(
            "olga",
            (await http.GetStringAsync("/cluster/api/id")).Split('"')[3],
            DateTimeOffset.UtcNow.AddMinutes(-11)
        );
        foreach (var path in new[] { "", "/api/live", "/api/bundle" })
            Assert.Equal(HttpStatusCode.Unauthorized, (await http.GetAsync($"/cluster{path}")).StatusCode);
        Assert.Equal(401, await PostAsync("", ("Authorization", $"{ToolToken.Scheme} {stale}")));
        Assert.Equal(403, await PostAsync("ann"));
        Assert.Equal(403, await PostAsync("operator", ("Origin", "http://localhost:1")));
        Assert.Equal(415, await PostAsync("operator", type: "text/plain"));
        Assert.Equal(200, await PostAsync("operator"));

        async Task<int> PostAsync(
            string user,
            (string Name, string Value)? header = null,
            string type = "application/json"
        )
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, $"/cluster/api/undrain?user={user}")
            {
                Content = new StringContent("""{"node":"localhost"}""", null, type),
            };
            if (header is var (name, value))
                request.Headers.Add(name, value);
            return (int)(await http.SendAsync(request)).StatusCode;
        }
    }

    private Task<TimeSpan> SaysAsync(string expected, params string[] words) =>
        Await.UntilAsync(
            expected,
            TimeSpan.FromSeconds(20),
            async () => (await RunAsync(words)).Said.Contains(expected, StringComparison.Ordinal),
            async () => (await RunAsync(words)).Said
        );

    private async Task<(int Code, string Said)> RunAsync(params string[] words)
    {
        using var said = new StringWriter { NewLine = "\n" };
        return (
            await Tool.RunAsync(
                [.. words, "--url", _cluster[0].Clients.Authority, "--secret-file", _cluster.Folder.At("token")],
                said,
                said
            ),
            said.ToString()
        );
    }

    private async Task<WebApplication> CollectAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Run(async context =>
        {
            if (context.Request.Path == "/hook")
                context.Response.StatusCode = 413;
            else
                _collected.Enqueue(await new StreamReader(context.Request.Body).ReadToEndAsync());
        });
        await app.StartAsync();
        return app;
    }
}
