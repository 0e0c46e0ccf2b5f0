using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Controllers;

/// <summary>Controllers as programs have them, on real nodes.</summary>
public sealed class ControllerTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly ConcurrentQueue<(long Token, bool Began)> s_seen = new();

    [Fact]
    public async Task It_runs_on_one_node_and_goes_on_elsewhere_when_it_is_switched_stopped_or_killed()
    {
        var net = new TestNet(output) { With = akka => akka.WithController<Recorder>() };
        await using (net)
            await RunAsync(net);
        // Each term ends before the next begins.
        Assert.Equal(
            s_seen.Select(s => s.Token).Distinct().Order().SelectMany(token => new[] { (token, true), (token, false) }),
            s_seen
        );
    }

    private async Task RunAsync(TestNet net)
    {
        var ann = net.Start("ann");
        await ann.ServesWithAsync(); // The oldest, who comes first.
        TestNode[] nodes = [ann, net.Start("bob"), net.Start("carl")];
        await TestNet.ServeAsync(nodes);
        await RunsAtAsync(nodes[0], nodes);
        var term = nodes[1].Controllers.Status.Single().Term;

        var since = Stopwatch.StartNew();
        Assert.Equal(
            new SwitchResult(true, term + 1, ""),
            await nodes[2].Controllers.SwitchAsync("recorder", "bob", term)
        );
        output.WriteLine($"switched after {since.Elapsed}");
        await RunsAtAsync(nodes[1], nodes);
        Assert.Equal(
            new SwitchResult(true, term + 1, ""),
            await nodes[0].Controllers.SwitchAsync("recorder", "bob", term)
        ); // A repeat changes nothing.
        Assert.Contains(
            "is over.",
            (await nodes[0].Controllers.SwitchAsync("recorder", "carl", term)).Reason,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "recorder",
            (
                await Assert.ThrowsAsync<ArgumentException>(() =>
                    nodes[0].Controllers.SwitchAsync("recoder", "carl", term)
                )
            ).Message,
            StringComparison.Ordinal
        );

        since.Restart();
        await nodes[1].CrashAsync();
        await RunsAtAsync(nodes[0], nodes[0], nodes[2]);
        output.WriteLine($"killed: elsewhere after {since.Elapsed}");

        Assert.Equal(0, await nodes[0].StopAsync());
        await RunsAtAsync(nodes[2], nodes[2]);
    }

    private static Task RunsAtAsync(TestNode holder, params TestNode[] seenBy) =>
        TestNet.UntilAsync(
            $"the controller runs at {holder.Name}",
            () => seenBy,
            found =>
                found.All(n =>
                    n.Controllers.Status is [{ } status]
                    && status.Holder == holder.Name
                    && status.Succession.Length == seenBy.Length
                    && s_seen.LastOrDefault() == (status.Term, true)
                ),
            Patience
        );

    private sealed class Recorder(IChatRooms rooms) : IController
    {
        public async Task RunAsync(ControllerTerm term, CancellationToken stop)
        {
            Assert.NotNull(rooms);
            s_seen.Enqueue((term.Token, true));
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            s_seen.Enqueue((term.Token, false));
        }
    }
}
