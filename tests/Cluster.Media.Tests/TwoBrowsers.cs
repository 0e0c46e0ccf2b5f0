using System.Diagnostics;
using System.Globalization;
using ActorCluster.Demo.Nodes;
using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Chromium and Firefox in one conference: directly, and behind a firewall that lets them reach only a coturn.
/// </summary>
internal static class TwoBrowsers
{
    /// <summary>
    /// Firefox takes no address of the loopback range. The route leads to an interface of this network, and no further.
    /// </summary>
    private const string Address = "10.9.9.1";

    private const string Secret = "only for this test";
    private const string NodeNow = "document.querySelector('#conference').dataset.node";

    private const string Trouble = """
        Promise.all(connections.map(async connection => [connection.connectionState, ...[...(await connection.getStats().catch(() => [])).values()]
          .filter(report => /^(in|out)bound-rtp$/.test(report.type))
          .map(r => `${r.kind} ${r.rid ?? ''} ${r.packetsReceived ?? r.packetsSent} packets, ${r.framesDecoded ?? r.framesSent} frames, ${r.pliCount} PLI`)]))
          .then(all => JSON.stringify([document.querySelector('#notice').textContent, all]))
        """;

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await OwnNetwork.ChangeAsync($"ip addr add {Address}/24 dev media0");
        await OwnNetwork.ChangeAsync("ip route add default dev media0");
        var folder = Directory.CreateTempSubdirectory("actorcluster-coturn-");
        string[] settings =
        [
            "-n",
            "--no-cli",
            "--no-tls",
            "--no-dtls",
            $"--listening-ip={Address}",
            $"--relay-ip={Address}",
            "--min-port=10000",
            "--max-port=10999",
            "--use-auth-secret",
            $"--static-auth-secret={Secret}",
            "--realm=test",
            "--log-file=stdout",
            $"--pidfile={folder.FullName}/pid",
            $"--db={folder.FullName}/turndb",
        ];
        await using var coturn = NodeProcess.Start("turnserver", settings, Path.Combine(folder.FullName, "coturn.log"));
        await using var nodes = new SampleNodes(
            4,
            withMedia: true,
            "--Cluster:Media:PublicAddress",
            Address,
            "--Cluster:Media:IceServers",
            $"turn:{Address}:3478?transport=udp",
            "--Cluster:Media:TurnSecret",
            Secret
        );
        var code = await nodes.BrowseAsync(Meeting.Arguments, browser => MeetAsync(nodes, browser));
        folder.Delete(recursive: true);
        return code;
    }

    private static async Task MeetAsync(SampleNodes nodes, IBrowser browser)
    {
        await using var firefox = new Firefox();
        await firefox.StartAsync(Watch);
        var chromium = await browser.OpenCallAsync("about:blank");
        await JoinAsync("direct", node: 0);
        await FlowsAsync("directly");
        await KillCarrierAsync("directly, after the media node was killed");

        // The media servers' ports take only what comes from the relay's.
        await OwnNetwork.ChangeAsync("iptables -A INPUT -p udp --dport 20000:23999 ! --sport 10000:10999 -j DROP");
        await OwnNetwork.ChangeAsync("iptables -A INPUT -p udp --sport 20000:23999 ! --dport 10000:10999 -j DROP");
        await JoinAsync("relayed", node: nodes[0].HasExited ? 1 : 0);
        await FlowsAsync("through coturn");
        await KillCarrierAsync("through coturn, after the media node was killed");

        async Task JoinAsync(string conference, int node)
        {
            await firefox.GoToAsync(AddressOf(node, "fox", conference));
            await UntilAsync("Firefox shows its preview", async () =>
                await firefox.EvaluateAsync("document.querySelector('#mirror').videoWidth > 0") == "true"
            );
            await chromium.GotoAsync(AddressOf(node, "ann", conference));
            await chromium.JoinCallAsync();
            await firefox.EvaluateAsync("document.querySelector('#join').click()");
        }

        async Task KillCarrierAsync(string how)
        {
            var carrier = await chromium.EvaluateAsync<string>(NodeNow);
            await nodes[int.Parse(carrier["node".Length..], CultureInfo.InvariantCulture) - 1].KillAsync();
            await FlowsAsync(how);
            Assert.NotEqual(carrier, await firefox.EvaluateAsync(NodeNow));
        }

        async Task FlowsAsync(string how)
        {
            var watch = Stopwatch.StartNew();
            await Task.Delay(TimeSpan.FromSeconds(1)); // What was under way has been played by then.
            try
            {
                await Task.WhenAll(
                    UntilAsync($"Chromium sees and hears Firefox {how}", () => chromium.EvaluateAsync<bool>("flows()")),
                    UntilAsync($"Firefox sees and hears Chromium {how}", async () =>
                        await firefox.EvaluateAsync("flows()") == "true"
                    )
                );
            }
            catch (TimeoutException)
            {
                Console.WriteLine(
                    $"Chromium: {await chromium.EvaluateAsync<string>(Trouble)}\nFirefox: {await firefox.EvaluateAsync(Trouble)}"
                );
                throw;
            }
            Console.WriteLine($"picture and sound both ways {how}: confirmed after {watch.Elapsed.TotalSeconds:0} s");
        }
    }
}
