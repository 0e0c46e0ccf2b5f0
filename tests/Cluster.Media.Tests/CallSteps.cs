using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>What people do on the sample's conference page.</summary>
internal static class CallSteps
{
    /// <summary>
    /// Keeps a page's connections in <c>connections</c>, and gives <c>inbound()</c> and <c>flows()</c> for what they
    /// receive.
    /// </summary>
    public const string Watch = """
        window.connections = [];
        window.RTCPeerConnection = class extends RTCPeerConnection {
          constructor(settings) { super(settings); connections.push(this); }
        };
        window.inbound = async () => {
          const reports = [];
          for (const connection of connections.filter(c => c.connectionState === 'connected')) {
            (await connection.getStats()).forEach(report => { if (report.type === 'inbound-rtp') reports.push(report); });
          }
          return reports;
        };
        window.flows = async () => {
          const sum = async field => (await inbound()).reduce((total, report) => total + (report[field] ?? 0), 0);
          const before = [await sum('framesDecoded'), await sum('totalAudioEnergy')];
          await new Promise(done => setTimeout(done, 1500));
          return await sum('framesDecoded') >= before[0] + 5 && await sum('totalAudioEnergy') > before[1];
        };
        """;

    /// <summary>The name of the microphone that the page sends, and whether it is on.</summary>
    public const string SentAudio = """
        () => connections.filter(c => c.signalingState !== 'closed').flatMap(c => c.getSenders()).map(sender => sender.track)
          .filter(track => track?.kind === 'audio').map(track => `${track.label} ${track.enabled ? 'on' : 'off'}`).at(-1) ?? ''
        """;

    public static string AddressOf(int node, string user, string conference) =>
        $"{SampleNodes.UrlOf(node)}/conference.html?user={Uri.EscapeDataString(user)}&name={Uri.EscapeDataString(conference)}";

    /// <param name="browser">With fake devices.</param>
    /// <param name="address">Of the page.</param>
    /// <param name="script">Runs before the page's own.</param>
    public static async Task<IPage> OpenCallAsync(this IBrowser browser, string address, string script = "")
    {
        var page = await (
            await browser.NewContextAsync(
                new()
                {
                    ViewportSize = new() { Width = 1_280, Height = 800 },
                }
            )
        ).NewPageAsync();
        page.PageError += (_, error) => Console.WriteLine($"{address}: {error}");
        await page.AddInitScriptAsync(Watch + script);
        await page.GotoAsync(address);
        return page;
    }

    public static async Task<IPage> JoinCallAsync(this IPage page)
    {
        await page.ClickAsync("#join");
        await Expect(page.Locator("#conference")).ToBeVisibleAsync(ChatSteps.Within(20));
        return page;
    }

    public static ILocator Picture(this IPage page, string user, string kind = "camera") =>
        page.Locator($"video[data-user^='{user}'][data-kind={kind}]");

    public static Task SeesAsync(this IPage page, string user, string kind = "camera") =>
        Expect(page.Picture(user, kind)).ToBeVisibleAsync(ChatSteps.Within(20));

    public static Task ReadsAsync(this IPage page, string selector, string text) =>
        Expect(page.Locator(selector)).ToContainTextAsync(text, new() { Timeout = 15_000 });

    /// <summary>Polls a value, and returns it. The error shows the last one.</summary>
    public static async Task<T> UntilAsync<T>(string what, Func<Task<T>> look, Func<T, bool> isSo)
    {
        T value = default!;
        await UntilAsync(what, async () => isSo(value = await look()), found: () => value);
        return value;
    }

    /// <summary>Polls something that the browser's own waits cannot.</summary>
    public static async Task UntilAsync(
        string what,
        Func<Task<bool>> holds,
        int seconds = 30,
        Func<object?>? found = null
    )
    {
        for (var watch = System.Diagnostics.Stopwatch.StartNew(); !await holds(); await Task.Delay(100))
        {
            if (watch.Elapsed.TotalSeconds > seconds)
                throw new TimeoutException(
                    $"Not within {seconds} s: {what}{(found is null ? "" : $". Found: {found()}")}"
                );
        }
    }
}
