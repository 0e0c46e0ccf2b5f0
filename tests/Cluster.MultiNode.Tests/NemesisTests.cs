using System.Globalization;
using System.Text.Json;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nemesis;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The nemesis as anybody runs it, for a short time.</summary>
[Collection(nameof(NodeProcesses))]
public sealed class NemesisTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Root)]
    public async Task Faults_for_45_s_on_three_nodes_lose_and_repeat_nothing()
    {
        var report = await RunAsync("45s", "--seed", "11");
        Assert.True(report.GetProperty("faults").GetInt32() >= 4, "Too few faults to tell anything.");
        Assert.True(report.GetProperty("acknowledged").GetInt64() > 500, "Too little was said to tell anything.");
        Assert.True(report.GetProperty("feedEvents").GetInt64() > 500, "The feed was not checked.");
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    [Trait(Needs.Name, Needs.Root)]
    public async Task Clients_leave_a_node_that_has_lost_its_links_and_the_store() =>
        Assert.InRange(
            (await RunAsync("--scenario", "stranded", "--nodes", "2")).GetProperty("maxMs").GetInt64(),
            2_000,
            20_000
        );

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    [Trait(Needs.Name, Needs.Root)]
    public async Task Two_that_lose_only_their_link_stay_and_are_reported() =>
        Assert.InRange((await RunAsync("--scenario", "one-link")).GetProperty("maxMs").GetInt64(), 2_000, 20_000);

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    [Trait(Needs.Name, Needs.Root)]
    public async Task In_an_existing_cluster_our_downing_provider_is_faster_than_Akkas_resolver_can_be() =>
        Assert.InRange(
            (await RunAsync("--existing-cluster", "store", "--scenario", "killed")).GetProperty("maxMs").GetInt64(),
            2_000,
            15_000
        );

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    [Trait(Needs.Name, Needs.Root)]
    public async Task The_charts_replicas_lose_nothing_in_an_update_scaling_a_kill_and_a_database_outage() =>
        Assert.Equal(5, (await RunAsync("--scenario", "replicas")).GetProperty("faults").GetInt32());

    [Fact]
    public void One_seed_is_one_plan()
    {
        static string Of(int seed)
        {
            var plan = new FaultPlan(seed, 3, FaultKinds.All, TimeSpan.FromSeconds(30));
            return string.Join(
                '\n',
                Enumerable
                    .Range(0, 60)
                    .SelectMany(_ => plan.Next())
                    .Select(e => string.Create(CultureInfo.InvariantCulture, $"{e.After} {e.Fault.What} {e.Fault.For}"))
            );
        }
        Assert.Equal(Of(7), Of(7));
        Assert.NotEqual(Of(7), Of(8));
    }

    [Fact]
    public void Every_kind_comes_before_any_comes_again()
    {
        var plan = new FaultPlan(5, 3, FaultKinds.All, TimeSpan.FromSeconds(30));
        var seen = new HashSet<string>();
        for (var i = 0; i < FaultKinds.All.Length * 2; i++)
            seen.UnionWith(plan.Next().Select(e => e.Fault.Kind));
        Assert.Empty(FaultKinds.All.Except(seen));
    }

    private Task<JsonElement> RunAsync(params string[] arguments) => RunAsync(output, arguments);

    internal static async Task<JsonElement> RunAsync(ITestOutputHelper output, params string[] arguments)
    {
        using var folder = new TestFolder();
        var log = folder.At("nemesis.log");
        await using var nemesis = NodeProcess.Start(
            [typeof(NemesisTests).Assembly.Location, "nemesis", "--json", .. arguments],
            log
        );
        var limit = TimeSpan.FromSeconds(240);
        if (await nemesis.WaitAsync(limit) is not { } code)
        {
            await nemesis.StopAsync(TimeSpan.FromSeconds(30)); // The kernel ends its nodes with it.
            throw new TimeoutException(
                $"The nemesis did not end within {limit.TotalSeconds} s: {await File.ReadAllTextAsync(log)}"
            );
        }
        var text = await File.ReadAllTextAsync(log);
        output.WriteLine(text);
        Assert.True(code == 0, $"The nemesis exited with {code}: {text}");
        using var report = JsonDocument.Parse(text.Split('\n').Single(l => l.StartsWith('{')));
        return report.RootElement.Clone();
    }
}
