using System.Collections.Concurrent;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests;

/// <summary>Every signal that an operator watches tells of a full disk.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Root)]
public sealed class FullDiskTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<string> _posted = [];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Duration.Name, Duration.Long)]
    public async Task It_is_reported_within_15_s_and_service_is_back_within_5_s(bool onPostgres)
    {
        using var folder = new TestFolder();
        await using var disk = await SmallDisk.MountAsync(folder.Path, megabytes: 24);
        using var server = onPostgres ? new PostgresServer() : null;
        if (server is not null)
        {
            await Shell.RunAsync($"mkdir {disk.At("tables")}; chown --reference={server.Folder} {disk.At("tables")}");
            server.Execute($"CREATE TABLESPACE small LOCATION '{disk.At("tables")}'");
            server.Execute("CREATE DATABASE small TABLESPACE small");
        }

        await using var hook = await ListenAsync();
        await using var cluster = new SampleCluster(
            0,
            disk.At("cluster.db"),
            server is null ? null : $"{server.ConnectionString};Database=small"
        );
        cluster.Nodes.Add(
            cluster.Add(
                "node1",
                "--Cluster:Notify:Webhook:Url",
                hook.Urls.Single(),
                "--Cluster:Notify:Webhook:Secret",
                "a secret of its own"
            )
        );
        await cluster.StartAsync();
        var node = cluster[0];
        await using var user = await RawClient.ConnectAsync(node, "user");
        await user.CommandAsync("join", "full");

        disk.Fill();
        await Await.UntilAsync(
            "a message is refused",
            TimeSpan.FromSeconds(60),
            async () => !await SayAsync(user),
            node.DescribeAsync
        );
        var reported = await Await.UntilAsync(
            "readiness, a finding, the log and the webhook tell of it",
            TimeSpan.FromSeconds(15),
            async () =>
                !await node.IsReadyAsync()
                && $"{await node.StatusAsync()}".Contains("writes-fail", StringComparison.Ordinal)
                && node.Lines.Any(line =>
                    !line.Contains(" info: ", StringComparison.Ordinal)
                    && line.Contains("cannot be stored", StringComparison.Ordinal)
                )
                && _posted.Any(post => post.Contains("\"store\"", StringComparison.Ordinal)),
            async () => $"{await node.DescribeAsync()} Posted: {string.Join(' ', _posted)}"
        );

        using var http = new HttpClient();
        var page = await http.GetStringAsync(
            new Uri(node.Clients, "/cluster/api/nodes?user=operator"),
            TestContext.Current.CancellationToken
        );
        Assert.Contains("Messages cannot be stored", page, StringComparison.Ordinal);

        disk.Free();
        var back = await Await.UntilAsync(
            "service is back",
            TimeSpan.FromSeconds(5),
            async () => await SayAsync(user) && await node.IsReadyAsync(),
            node.DescribeAsync
        );
        output.WriteLine($"reported after {reported.TotalMilliseconds:0} ms, back after {back.TotalMilliseconds:0} ms");
        Assert.Equal("", await cluster.StopAsync());
    }

    private static async Task<bool> SayAsync(RawClient user) =>
        (
            await user.CommandAsync(
                "say",
                "full",
                Convert.ToHexString(System.Security.Cryptography.RandomNumberGenerator.GetBytes(3_900)),
                orRefusal: true
            )
        )
            .GetProperty("op")
            .GetString() == "ok";

    private async Task<WebApplication> ListenAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var app = builder.Build();
        app.MapPost("/", async (HttpRequest request) =>
            _posted.Enqueue(await new StreamReader(request.Body).ReadToEndAsync())
        );
        await app.StartAsync();
        return app;
    }
}
