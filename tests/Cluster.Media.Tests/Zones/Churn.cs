using System.Diagnostics;
using System.Text.Json.Nodes;
using static ActorCluster.Media.Tests.CallSteps;
using static ActorCluster.Media.Tests.Offices;

namespace ActorCluster.Media.Tests;

/// <summary>
/// 200 users join a conference at both offices, are heard at the other one, and leave. The last line says what is left
/// over.
/// </summary>
internal static class Churn
{
    private const int Visitors = 200,
        AtOnce = 4;

    public static Task<int> RunAsync() => Offices.RunAsync(hasRelays: true, async offices =>
        {
            var (people, both) = (offices.People, (int[])[Head, Branch]);
            foreach (var office in both)
            {
                await people[office].JoinAsync($"speaker{office}", "audio", "screen");
                await people[office].JoinAsync($"listener{office}");
            }
            await Task.WhenAll(both.Select(office => people[office].UsesAsync($"listener{office}", office)));
            await Task.WhenAll(
                both.Select(office => people[office].GetsAsync($"listener{office}", $"speaker{1 - office} screen"))
            );
            var before = await SettledAsync(offices);

            await Parallel.ForAsync(
                0,
                Visitors,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce },
                async (i, _) =>
                {
                    var office = i % 2;
                    await people[office].JoinAsync($"visitor{i}", "audio");
                    await people[1 - office].GetsAsync($"listener{1 - office}", $"visitor{i} audio", more: 1);
                    await people[office].LeaveAsync($"visitor{i}");
                }
            );
            var after = before;
            await UntilAsync(
                "the relays are as before",
                async () =>
                    (after = await CountAsync(offices)).Relays == before.Relays
                    && after.Forwarders == before.Forwarders
                    && after.Ports.SequenceEqual(before.Ports),
                found: () => $"{Describe(after)}, and before {Describe(before)}"
            );

            await people[Head].DoAsync("speaker0", "end");
            var left = after.Ports;
            await UntilAsync(
                "all ports are closed",
                async () => (left = await offices.OpenPortsAsync()) is [],
                found: () => string.Join(", ", left)
            );
            Console.WriteLine(
                new JsonObject
                {
                    ["scenario"] = "churn",
                    ["joins"] = Visitors,
                    ["relaysLeftOver"] = after.Relays - before.Relays,
                    ["forwardersLeftOver"] = after.Forwarders - before.Forwarders,
                    ["portsBefore"] = before.Ports.Count,
                    ["portsAfter"] = after.Ports.Count,
                    ["portsAfterTheEnd"] = left.Count,
                    ["socketsBefore"] = string.Join(", ", before.Ports),
                    ["socketsAfter"] = string.Join(", ", after.Ports),
                }.ToJsonString()
            );
        });

    /// <summary>Counts after 8 s without a change, because moved users close their first connections late.</summary>
    private static async Task<(long Relays, int Forwarders, List<string> Ports)> SettledAsync(Offices offices)
    {
        var last = await CountAsync(offices);
        var unchanged = Stopwatch.StartNew();
        await UntilAsync(
            "the relays settle",
            async () =>
            {
                var now = await CountAsync(offices);
                if (Describe(now) != Describe(last))
                    unchanged.Restart();
                last = now;
                return unchanged.Elapsed > TimeSpan.FromSeconds(8);
            },
            seconds: 60
        );
        return last;
    }

    private static string Describe((long Relays, int Forwarders, List<string> Ports) count) =>
        $"{count.Relays} relays, {count.Forwarders} forwarders, ports {string.Join(", ", count.Ports)}";

    private static async Task<(long Relays, int Forwarders, List<string> Ports)> CountAsync(Offices offices) =>
        (
            await offices.MetricAsync(Head, "media_relays") + await offices.MetricAsync(Branch, "media_relays"),
            await offices.ForwardersAsync(Head) + await offices.ForwardersAsync(Branch),
            await offices.OpenPortsAsync()
        );
}
