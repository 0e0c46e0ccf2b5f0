using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Measures what the sample's page receives for nine small tiles, from senders with simulcast and without.
/// </summary>
internal static class Simulcast
{
    private const int Seconds = 10;

    /// <summary>
    /// Nine users of the browser SDK in one page. They receive nothing, which two cores could not decode.
    /// </summary>
    private const string NineSenders = """
        async ([name, simulcast]) => {
          const [{ ClusterClient }, { Conference }] = await Promise.all([import('/actor-cluster-client.js'), import('/actor-cluster-conference.js')]);
          const [camera] = (await navigator.mediaDevices.getUserMedia({ video: { width: 640, height: 360, frameRate: 24 } })).getTracks();
          for (let i = 1; i <= 9; i++) {
            const client = new ClusterClient({ hosts: [location.origin], user: `sender${i}` });
            await client.connect();
            const calls = client.conference.bind(client);
            client.conference = (...given) => ({ ...calls(...given), subscribe: async ({ streams }) => ({ sections: streams }) });
            const conference = new Conference(client, name);
            conference.streams.simulcast = simulcast;
            await conference.join();
            await conference.streams.send({ camera: camera.clone() });
          }
        }
        """;

    private const string Received =
        "async () => (await inbound()).reduce((sum, report) => sum + report.bytesReceived + report.headerBytesReceived, 0)";

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await using var nodes = new SampleNodes(1, withMedia: true);
        return await nodes.BrowseAsync(Meeting.Arguments, async browser =>
        {
            var without = await MeasureAsync(browser, hasSimulcast: false);
            var with = await MeasureAsync(browser, hasSimulcast: true);
            Console.WriteLine($"with simulcast: {with / without:0.00} of the bytes");
            Assert.True(with <= without / 3, "That is more than a third.");
            await FollowAsync(browser);
        });
    }

    private static async Task<double> MeasureAsync(IBrowser browser, bool hasSimulcast)
    {
        var name = hasSimulcast ? "with" : "without";
        var senders = await browser.OpenCallAsync($"{SampleNodes.UrlOf(0)}/sign-in.html");
        await senders.EvaluateAsync(NineSenders, new object[] { name, hasSimulcast });
        var viewer = await browser.OpenCallAsync(
            AddressOf(0, "viewer", name),
            """localStorage.devices = '{"audio":false,"camera":false}';"""
        );
        await viewer.SetViewportSizeAsync(1_024, 700);
        await viewer.JoinCallAsync();
        for (var i = 1; i <= 9; i++)
            await viewer.SeesAsync($"sender{i}");
        await Task.Delay(TimeSpan.FromSeconds(Seconds)); // The senders find out what their connections carry.
        var before = await viewer.EvaluateAsync<double>(Received);
        await Task.Delay(TimeSpan.FromSeconds(Seconds));
        var kbit = (await viewer.EvaluateAsync<double>(Received) - before) * 8 / 1_000 / Seconds;
        var pictures = await viewer.EvaluateAsync<string>(
            "async () => (await inbound()).map(r => `${r.frameWidth} px at ${r.framesPerSecond}/s`).join(', ')"
        );
        Console.WriteLine($"nine tiles {name} simulcast: {kbit:0} kbit/s ({pictures})");
        await senders.Context.CloseAsync();
        await viewer.Context.CloseAsync();
        return kbit;
    }

    private static async Task FollowAsync(IBrowser browser)
    {
        await (await browser.OpenCallAsync(AddressOf(0, "bob", "two"))).JoinCallAsync();
        var ann = await (
            await browser.OpenCallAsync(
                AddressOf(0, "ann", "two"),
                """localStorage.devices = '{"audio":false,"camera":false}';"""
            )
        ).JoinCallAsync();
        await ann.SeesAsync("bob");
        await HasWidthAsync("on the stage", width => width >= 480);
        await ann.Locator("#people .own button").ClickAsync();
        await HasWidthAsync("beside the stage", width => width < 240);
        await ann.Locator("#people .own button").ClickAsync();
        await HasWidthAsync("on the stage again", width => width >= 480);
        await OwnNetwork.ChangeAsync(
            "iptables -A INPUT -p udp --sport 20000:20999 -m statistic --mode random --probability 0.15 -j DROP"
        );
        await HasWidthAsync("on a connection that loses packets", width => width < 240);

        async Task HasWidthAsync(string where, Func<int, bool> isRight)
        {
            var width = await UntilAsync(
                $"the picture {where}",
                () => ann.Picture("bob").EvaluateAsync<int>("video => video.videoWidth"),
                isRight
            );
            Console.WriteLine($"{where}: {width} px");
        }
    }
}
