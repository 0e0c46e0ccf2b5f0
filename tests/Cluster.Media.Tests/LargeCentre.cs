using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Diagnosis;
using ActorCluster.Gateway;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>
/// The real page and routes before a mock of 100 nodes, whose figures change with each push, and 10,000 rooms.
/// </summary>
internal sealed class LargeCentre : IOperator
{
    private const int Nodes = 100,
        Rooms = 10_000,
        PageRows = 50;

    private static readonly Replication s_alone = new(
        "10.0.0.1",
        Hosts: 2,
        [new("server2", "10.0.0.2", IsSynchronous: false, 4_096, 0.5)]
    );

    private int _pushes;

    public string ClusterId => "large";

    /// <summary>
    /// From the navigation until all nodes are painted; and the most memory while every page of rooms is turned.
    /// </summary>
    public static async Task MeasureAsync(IBrowser browser)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<IOperator, LargeCentre>().AddRouting().AddClusterGateway();

        // They would ask for a node.
        var ours = builder.Services.Where(service =>
            service.ServiceType == typeof(IHostedService)
            && service.ImplementationType?.Namespace?.Split('.') is ["ActorCluster", ..]
        );
        foreach (var service in ours.ToList())
            builder.Services.Remove(service);
        builder.Services.AddAuthorizationBuilder().AddPolicy("all", policy => policy.RequireAssertion(_ => true));
        await using var app = builder.Build();
        app.MapClusterCentre("all");
        await app.StartAsync();

        var page = await browser.NewPageAsync();
        var session = await page.Context.NewCDPSessionAsync(page);
        await session.SendAsync("Performance.enable");
        await page.AddInitScriptAsync(
            $$"""
            window.painted = new Promise(function look(done) {
              requestAnimationFrame(() => document.querySelectorAll('[data-rows=nodes] tbody tr').length === {{Nodes}} ? setTimeout(() => done(performance.now())) : look(done));
            });
            """
        );
        await page.GotoAsync($"{app.Urls.Single()}/cluster");
        var (painted, heap) = (await page.EvaluateAsync<double>("painted"), 0.0);
        await page.ReadsAsync("#alarm", "only one copy");
        await page.ReadsAsync("#databases", "4,096 byte");
        await page.ClickAsync("#parts >> text=Rooms");
        for (var shown = PageRows; shown < Rooms; shown += PageRows)
        {
            await page.EvaluateAsync(
                "async () => { while (further.disabled) await new Promise(done => setTimeout(done, 2)); further.click(); }"
            );
            var metrics = (await session.SendAsync("Performance.getMetrics"))!
                .Value.GetProperty("metrics")
                .EnumerateArray();
            heap = Math.Max(
                heap,
                metrics
                    .Single(m => m.GetProperty("name").ValueEquals("JSHeapUsedSize"))
                    .GetProperty("value")
                    .GetDouble() / 1e6
            );
        }
        await page.Row("rooms", $"room-{Rooms - 1}").WaitForAsync();
        Console.WriteLine(
            $"{Nodes} nodes are painted after {painted:0} ms; JSHeapUsedSize over {Rooms} rooms is at most {heap:0.0} MB"
        );
        Assert.InRange(heap, 0.1, 60);
    }

    public Task<JsonObject> ViewAsync(string view, AdminArguments asked)
    {
        var (after, push) = ((int)(asked.Number("after", Rooms) ?? 0), Interlocked.Increment(ref _pushes));
        return Task.FromResult(
            view == "rooms"
                ? new JsonObject
                {
                    ["rooms"] = ViewFormat.Table(Enumerable.Range(after, PageRows), Room),
                    ["next"] = after + PageRows < Rooms ? $"{after + PageRows}" : "",
                }
                : new JsonObject
                {
                    ["node"] = "node0",
                    ["nodes"] = ViewFormat.Table(Enumerable.Range(0, Nodes), Node),
                    ["databases"] = s_alone.ToRows(),
                }
        );

        JsonObject Node(int i) =>
            JsonNode
                .Parse(
                    $$"""
                    {"name":"node{{i}}","description":"Rack {{i}}","mode":"Worker","health":"up","zone":"zone{{i
                        % 4}}","shards":3,"conferences":9,"mediaLoad":0.{{i + push}},"jobs":{{push}}}
                    """
                )!
                .AsObject();

        static JsonObject Room(int i) =>
            JsonNode
                .Parse(
                    $$"""
                    {"room":"room-{{i}}","kind":"public","members":12,"shard":{{i % 256}},"node":"node{{i
                        % Nodes}}","since":"2026-12-01T08:00:00Z","before":"node7","why":"node7 drains"}
                    """
                )!
                .AsObject();
    }

    public Task<Outcome> ActAsync(string who, string action, AdminArguments asked) =>
        Task.FromResult(new Outcome(false, "A mock changes nothing."));
}
