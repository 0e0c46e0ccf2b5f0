using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Media;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Conferences;

/// <summary>
/// What people ask of media servers, and what becomes of it when somebody is muted or removed, a server crashes, or a
/// node stops.
/// </summary>
public sealed class ConferenceMediaTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly MediaRequest s_publish = new MediaRequest.Publish("offer", [MediaKind.Audio]);
    private static readonly MediaRequest s_subscribe = new MediaRequest.Subscribe([
        new MediaStream("eve", MediaKind.Audio),
    ]);

    [Fact]
    public async Task A_media_room_follows_its_conference_and_the_conference_finds_another()
    {
        var servers = new ConcurrentDictionary<string, FakeMediaServer>();
        var net = new TestNet(output)
        {
            With = akka => akka.WithConferences(),
            Services = (name, services) => services.AddSingleton<IMediaServer>(servers.GetOrAdd(name, _ => new())),
        };
        await using var _ = net;
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var conferences = nodes[0].Get<IConferences>();
        foreach (var user in new[] { "eve", "dan" })
            await conferences.JoinAsync("standup", user);

        await DoneAsync(nodes[0], "eve", s_publish);
        await DoneAsync(nodes[1], "dan", s_subscribe);
        var carrier = servers.Single(s => s.Value.Calls.Contains("publish eve"));
        await conferences.DoAsync("standup", "eve", ConferenceAct.Mute);
        await HeardAsync(carrier.Value, "mute eve");
        await DoneAsync(nodes[0], "eve", s_publish); // By a new connection, which knows nothing of that.
        Assert.Equal(["publish eve", "mute eve"], carrier.Value.Calls.TakeLast(2));
        Assert.Equal(
            MediaFailure.Refused,
            (await nodes[0].Get<IMediaCalls>().CallAsync("standup", "carl", s_publish)).Failure
        );

        var before = (await conferences.ViewAsync("standup"))!.Seq;
        carrier.Value.Crash();
        await PlacedAgainAsync(conferences, before);
        await DoneAsync(nodes[0], "eve", s_publish);
        await DoneAsync(nodes[1], "dan", s_subscribe);
        carrier = servers.Single(s => s.Value.Calls.LastOrDefault() == "subscribe dan");

        var (leaving, staying) = carrier.Key == "ann" ? (nodes[0], nodes[1]) : (nodes[1], nodes[0]);
        var since = Stopwatch.StartNew();
        var stopped = leaving.StopAsync();
        var other = servers[staying.Name];
        await TestNet.UntilAsync(
            "the conference goes over the other node",
            () => IsDone(staying, "dan", s_subscribe) && other.Calls.Contains("subscribe dan"),
            Patience
        );
        Assert.True(
            since.Elapsed > TimeSpan.FromSeconds(5) || !carrier.Value.Calls.Contains("end standup"),
            $"He may still see something there: {string.Join(", ", carrier.Value.Calls)}"
        ); // For six seconds.
        carrier.Value.Drop("standup", "dan");
        Assert.Equal(0, await stopped);
        Assert.True(
            carrier.Value.Calls.Contains("end standup"),
            $"{carrier.Key} stopped without its end: {string.Join(", ", carrier.Value.Calls)}; {staying.Name}: {string.Join(", ", other.Calls)}"
        );

        await staying.Get<IConferences>().DoAsync("standup", "eve", ConferenceAct.Remove, "dan");
        await HeardAsync(other, "remove dan");
        Assert.Equal(
            MediaFailure.Refused,
            (await staying.Get<IMediaCalls>().CallAsync("standup", "dan", s_subscribe)).Failure
        );
        await staying.Get<IConferences>().DoAsync("standup", "eve", ConferenceAct.End);
        await HeardAsync(other, "end standup");
    }

    private static bool IsDone(TestNode node, string person, MediaRequest request) =>
        node.Get<IMediaCalls>().CallAsync("standup", person, request).GetAwaiter().GetResult().Failure is null;

    /// <summary>Asks as clients do, until there is a node for it.</summary>
    private static Task DoneAsync(TestNode node, string person, MediaRequest request) =>
        TestNet.UntilAsync($"{person} has his {request.GetType().Name}", () => IsDone(node, person, request), Patience);

    /// <summary>
    /// Waits as clients do. An earlier request would open the lost room once more, and the new placement would end it.
    /// </summary>
    private static async Task PlacedAgainAsync(IConferences conferences, long after)
    {
        using var limit = new CancellationTokenSource(Patience);
        await foreach (var entry in conferences.ListenAsync("standup", after, limit.Token))
            if (entry is { Kind: ConferenceEntryKind.Placed, Node.Length: > 0 })
                return;
        Assert.Fail("The conference was not placed again.");
    }

    private static Task HeardAsync(FakeMediaServer server, string call) =>
        TestNet.UntilAsync($"the server hears: {call}", () => server.Calls, found => found.Contains(call), Patience);
}
