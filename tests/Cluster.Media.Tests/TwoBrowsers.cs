using System.Diagnostics;
using System.Globalization;
using ActorCluster.Demo.Nodes;
using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>Chromium and Firefox in one conference: directly, and behind a firewall that lets them reach only a coturn.</summary>
internal static class TwoBrowsers
{
    private const string Secret = "only for this test";
    private const string NodeNow = "document.querySelector('#conference').dataset.node";

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        var folder = Directory.CreateTempSubdirectory("actorcluster-coturn-");
        string[] settings =
        [
            "-n", "--no-cli", "--no-tls", "--no-dtls", $"--listening-ip={OwnNetwork.Address}", $"--relay-ip={OwnNetwork.Address}", "--allow-loopback-peers",
            "--min-port=10000", "--max-port=10999", "--use-auth-secret", $"--static-auth-secret={Secret}", "--realm=test", "--log-file=stdout",
            $"--pidfile={folder.FullName}/pid", $"--db={folder.FullName}/turndb",
        ];
        await using var coturn = NodeProcess.Start("turnserver", settings, Path.Combine(folder.FullName, "coturn.log"));
        await using var nodes = new SampleNodes(
            4, withMedia: true, "--Cluster:Media:IceServers", $"turn:{OwnNetwork.Address}:3478?transport=udp", "--Cluster:Media:TurnSecret", Secret);
        var code = await nodes.BrowseAsync(Meeting.Arguments, browser => MeetAsync(nodes, browser));
        folder.Delete(recursive: true);
        return code;
    }

    private static async Task MeetAsync(SampleNodes nodes, IBrowser browser)
    {
        await using var firefox = new Firefox();
        await firefox.OpenAsync(AddressOf(1, "fox", "both"), Watch);
        await UntilAsync("Firefox shows its preview", async () => await firefox.EvaluateAsync("document.querySelector('#mirror').videoWidth > 0") == "true");
        var chromium = await (await browser.OpenCallAsync(AddressOf(0, "ann", "both"))).JoinCallAsync();
        await firefox.EvaluateAsync("document.querySelector('#join').click()");
        await FlowsAsync("directly");
        await KillCarrierAsync("directly, after the media node was killed");

        // The media servers' ports take only what comes from the relay's. The connections that exist break, and are made again.
        await OwnNetwork.FilterAsync("-A INPUT -p udp --dport 20000:23999 ! --sport 10000:10999 -j DROP");
        await OwnNetwork.FilterAsync("-A INPUT -p udp --sport 20000:23999 ! --dport 10000:10999 -j DROP");
        await FlowsAsync("through coturn");
        await KillCarrierAsync("through coturn, after the media node was killed");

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
            await Task.WhenAll(
                UntilAsync($"Chromium sees and hears Firefox {how}", () => chromium.EvaluateAsync<bool>("flows()"), seconds: 70),
                UntilAsync($"Firefox sees and hears Chromium {how}", async () => await firefox.EvaluateAsync("flows()") == "true", seconds: 70));
            Console.WriteLine($"picture and sound both ways {how}: confirmed after {watch.Elapsed.TotalSeconds:0} s");
        }
    }
}
