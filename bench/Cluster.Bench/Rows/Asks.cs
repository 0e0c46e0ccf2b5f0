using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Calls to sharded actors on another node, which answer from memory whether somebody is online: ours over TLS, in
/// turns with plain Akka.NET without.
/// </summary>
internal static class Asks
{
    private const int Askers = 64;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using var owner = await PeerProcess.StartAsync("owner", folder.Path, Askers).ConfigureAwait(false);
        await using var node = await BenchNode.StartAsync("asker", folder.Path, null).ConfigureAwait(false);
        await node.EmptyAsync().ConfigureAwait(false);
        using var peer = new Children();
        await using var plain = await PlainPresence
            .JoinAsync(await peer.StartAsync(PlainPresence.Command).ConfigureAwait(false))
            .ConfigureAwait(false);
        var (users, presence) = (
            Enumerable.Range(0, Askers).Select(i => PeerProcess.UserOf("owner", i)).ToArray(),
            node.Presence
        );

        var (ours, theirs) = (new List<(Window Window, Callers Callers)>(), new List<Window>());
        for (var run = -1; run < options.Runs; run++)
        {
            var seconds = run < 0 ? options.WarmUpSeconds : options.Seconds;
            var our = await Callers
                .RunAsync(Askers, seconds, timed: true, [owner.Id], (i, _) =>
                    YesAsync(presence.IsOnlineAsync(users[i]))
                )
                .ConfigureAwait(false);
            var their = await Callers
                .RunAsync(Askers, seconds, timed: true, peer.Ids, (i, _) => YesAsync(plain.IsOnlineAsync(users[i])))
                .ConfigureAwait(false);
            if (!options.Json)
                Console.Error.WriteLine(
                    $"{our.Window.Rate:0}/s at {our.Window.CpuUsPerOp:0} us; plain {their.Window.Rate:0}/s at {their.Window.CpuUsPerOp:0} us"
                );
            if (run < 0)
                continue;
            ours.Add(our);
            theirs.Add(their.Window);
        }
        return Figure.Beside("ask-remote", "calls/s", ours.ConvertAll(o => o.Window), theirs) with
        {
            P50Us = Window.Median(ours.Select(o => o.Callers.Percentile(0.5))),
            P99Us = Window.Median(ours.Select(o => o.Callers.Percentile(0.99))),
            Config = new Dictionary<string, JsonNode?> { ["callers"] = Askers, ["runs"] = options.Runs },
        };
    }

    private static async ValueTask<int> YesAsync(Task<bool> isOnline) =>
        await isOnline.ConfigureAwait(false)
            ? 1
            : throw new InvalidOperationException("Somebody who is connected is not online.");
}
