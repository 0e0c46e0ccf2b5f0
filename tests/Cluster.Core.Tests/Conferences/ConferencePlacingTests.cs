using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Conferences;

/// <summary>
/// What a conference tells placement of itself, and what its people hear of the answer. Each node is a zone.
/// </summary>
public sealed class ConferencePlacingTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly MediaRequest s_publish = new MediaRequest.Publish("offer", [MediaKind.Audio]);

    private readonly TestNet _net = new(output)
    {
        Services = (_, services) => services.AddSingleton<IMediaServer>(new FakeMediaServer()),
        With = akka =>
        {
            var options = ClusterNode.GetOrAdd(akka.WithConferences()).Get<OptionsFeature>().Options;
            (options.Node.Zone, options.Placement.Links) = (options.Node.Name, "berlin/paris=1");
        },
    };

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _net.DisposeAsync();

    [Fact]
    public async Task What_fits_no_node_is_refused_with_the_figure_and_may_fit_without_cameras()
    {
        var node = (await StartAsync("berlin"))[0];
        Assert.Equal("", (await BeginAsync(node, "seen", new() { Expected = 30 })).Node);
        Assert.Contains(
            "30 participants (as announced) need 2010 units",
            (await node.Get<IMediaCalls>().CallAsync("seen", "eve", s_publish)).Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "berlin",
            (await BeginAsync(node, "heard", new() { Expected = 30, Media = MediaKinds.Audio })).Node
        );
    }

    [Fact]
    public async Task Conferences_stay_in_the_zone_of_their_people_where_the_link_is_too_narrow()
    {
        foreach (var node in await StartAsync("berlin", "paris"))
            for (var i = 0; i < 4; i++)
                Assert.Equal(node.Name, (await BeginAsync(node, $"{node.Name}-{i}", new() { Expected = 4 })).Node);
    }

    [Fact]
    public async Task With_the_settings_of_CAMServer_a_tie_goes_to_the_first_of_its_hosts()
    {
        string[] order = ["rome", "berlin"];
        var ini = Path.Combine(Path.GetDirectoryName(_net.Store)!, "cam.ini");
        await File.WriteAllTextAsync(ini, "cam.disableLANNetwork=true");
        await using var imported = new TestNet(output)
        {
            Services = _net.Services,
            With = akka => akka.WithConferences(),
            Settings = (_, options) =>
            {
                options.Import.CamIni = ini;
                options.Hosts = string.Join(',', order);
            },
        };
        var node = (await StartAsync(imported, "berlin", "rome"))[0];

        // Before each even conference, the nodes have the same load.
        for (var i = 0; i < 16; i++)
            Assert.Equal(order[i % 2], (await BeginAsync(node, $"meeting{i}", new() { Expected = 2 })).Node);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_pinned_conference_leaves_a_node_that_drains_when_its_time_is_over()
    {
        var node = (await StartAsync("berlin", "rome"))[0];
        var first = await BeginAsync(node, "lecture", new());
        await node.Get<IConferences>().DoAsync("lecture", "eve", ConferenceAct.Pin);
        await TestNet.UntilAsync(
            "eve sends",
            () => node.Get<IMediaCalls>().CallAsync("lecture", "eve", s_publish).GetAwaiter().GetResult().Failure,
            found => found is null,
            Patience
        );

        var ordered = DateTimeOffset.UtcNow;
        await node.Get<IDrains>().DrainAsync(first.Node, TimeSpan.FromSeconds(3));
        var next = await PlacedAsync(node, "lecture", first.Seq);
        Assert.NotEqual(first.Node, next.Node);
        Assert.InRange((next.At - ordered).TotalSeconds, 2.9, 9); // The next regular report is after ten.
    }

    [Fact]
    public async Task An_operator_moves_a_conference_and_sees_where_it_was()
    {
        var node = (await StartAsync("berlin", "rome"))[0];
        var first = await BeginAsync(node, "lecture", new());
        var other = first.Node == "rome" ? "berlin" : "rome";

        await node.DoAsync("move", "conference=lecture", $"to={other}");

        Assert.Equal(other, (await PlacedAsync(node, "lecture", first.Seq)).Node);
        Assert.Equal([$"lecture {other} {first.Node}"], await node.SeeAsync("conferences", "conference node before"));
    }

    private static async Task<ConferenceEntry> BeginAsync(TestNode node, string conference, ConferencePlan plan)
    {
        await node.Get<IConferences>().ScheduleAsync(conference, "eve", plan);
        await node.Get<IConferences>().JoinAsync(conference, "eve");
        return await PlacedAsync(node, conference, after: 0);
    }

    private static async Task<ConferenceEntry> PlacedAsync(TestNode node, string conference, long after)
    {
        using var patience = new CancellationTokenSource(Patience);
        await foreach (var entry in node.Get<IConferences>().ListenAsync(conference, after, patience.Token))
            if (entry.Kind == ConferenceEntryKind.Placed)
                return entry;
        throw new TimeoutException($"{conference} was not placed after {after}.");
    }

    private Task<TestNode[]> StartAsync(params string[] names) => StartAsync(_net, names);

    private static async Task<TestNode[]> StartAsync(TestNet net, params string[] names)
    {
        var nodes = await net.StartInOrderAsync(names);
        await TestNet.UntilAsync(
            "all have reported a media server",
            () => nodes[0].Get<IConferencePlacement>().ExplainAsync("any").GetAwaiter().GetResult().Candidates,
            found => found.All(c => c.Obstacle is null),
            Patience
        );
        return nodes;
    }
}
