using System.Diagnostics;
using System.Globalization;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Two people hold a conference on the sample's page, on two of three nodes, in a network that <see cref="OwnNetwork"/>
/// made. Prints a line for each thing that was seen.
/// </summary>
internal static class Pages
{
    /// <summary>
    /// Keeps in <c>seen</c> how many frames of others a page has shown, and the longest time without one.
    /// </summary>
    public const string Seeing = """
        window.seen = { last: 0, longest: 0, pictures: 0 };
        setInterval(() => {
          for (const video of document.querySelectorAll('#people video')) {
            if (video.watched || video.dataset.user === new URLSearchParams(location.search).get('user')) continue;
            video.watched = true;
            const next = () => {
              const now = performance.now();
              if (seen.last) seen.longest = Math.max(seen.longest, now - seen.last);
              seen.last = now;
              seen.pictures++;
              video.requestVideoFrameCallback(next);
            };
            video.requestVideoFrameCallback(next);
          }
        }, 10);
        """;

    private const string Conference = "standup";
    private static readonly Stopwatch s_watch = Stopwatch.StartNew();

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await using var nodes = new SampleNodes(3, withMedia: true);
        return await nodes.BrowseAsync(Meeting.Arguments, browser => MeetAsync(nodes, browser));
    }

    private static async Task MeetAsync(SampleNodes nodes, IBrowser browser)
    {
        Seen("three nodes are ready");
        var people = await Task.WhenAll(EnterAsync(browser, 0, "ann"), EnterAsync(browser, 1, "bob"));
        await Task.WhenAll(people.Select(SeesAsync));
        Seen("both see each other");
        await people[1].ClickAsync("#mute");

        foreach (var page in people)
            await page.EvaluateAsync("seen.longest = 0");
        nodes.KillJanus(await NodeOfAsync(people[0]));
        await Task.WhenAll(people.Select(SeesAsync));
        var without = await LongestAsync(people);
        Seen(
            string.Create(
                CultureInfo.InvariantCulture,
                $"the media server was killed; pictures again after {without:0.0} s"
            )
        );
        foreach (var page in people)
            await page.EvaluateAsync("seen.longest = 0");
        await Task.Delay(TimeSpan.FromSeconds(2)); // For comparison: a busy machine sends pictures late also when nothing happens.
        var calm = await LongestAsync(people);
        Seen(string.Create(CultureInfo.InvariantCulture, $"at rest; no picture for {calm * 1_000:0} ms"));
        var (carrier, gap) = await GoesOnAsync(people, async node =>
            Assert.Equal(0, await nodes[node].StopAsync(TimeSpan.FromSeconds(20)))
        );
        Seen(string.Create(CultureInfo.InvariantCulture, $"{carrier} was stopped; no picture for {gap * 1_000:0} ms"));
        (carrier, gap) = await GoesOnAsync(people, node => nodes[node].KillAsync());
        Seen(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{carrier} was killed with its media server; pictures again after {gap:0.0} s"
            )
        );
        Assert.EndsWith(" off", await people[1].EvaluateAsync<string>(CallSteps.SentAudio), StringComparison.Ordinal);
        await Assertions.Expect(people[0].Locator("#people [data-user=bob]").GetByLabel("muted")).ToBeVisibleAsync();
        Seen("who was muted still is");
        await ComesWithoutCameraAsync(browser, people[0]);
        Seen("somebody without a camera is heard");
    }

    private static async Task ComesWithoutCameraAsync(IBrowser browser, IPage listener)
    {
        var page = await (await browser.NewContextAsync(new() { Permissions = ["microphone"] })).NewPageAsync();
        await page.AddInitScriptAsync(
            """
            const ask = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
            navigator.mediaDevices.getUserMedia = wanted => wanted.video ? Promise.reject(new DOMException('Requested device not found', 'NotFoundError')) : ask(wanted);
            """
        );
        await page.GotoAsync(
            $"{SampleNodes.UrlOf(await NodeOfAsync(listener))}/conference.html?user=cid&name={Conference}"
        );
        await page.ClickAsync("#join");
        await listener.WaitForSelectorAsync(
            "audio[data-user=cid]",
            new() { State = WaitForSelectorState.Attached, Timeout = 20_000 }
        );
    }

    /// <summary>Ends the node that carries the conference.</summary>
    /// <returns>Its name, and the longest time in seconds for which somebody saw no new picture.</returns>
    private static async Task<(string Carrier, double Gap)> GoesOnAsync(IPage[] people, Func<int, Task> end)
    {
        var node = await NodeOfAsync(people[0]);
        var carrier = $"node{node + 1}";
        foreach (var page in people)
            await page.EvaluateAsync("seen.longest = 0");
        await end(node);
        await Task.WhenAll(
            people.Select(page =>
                page.WaitForFunctionAsync(
                    "former => !['', former].includes(document.querySelector('#conference').dataset.node)",
                    carrier,
                    new() { Timeout = 15_000 }
                )
            )
        );
        await Task.WhenAll(people.Select(SeesAsync));
        return (carrier, await LongestAsync(people));
    }

    public static async Task<double> LongestAsync(IPage[] people) =>
        (await Task.WhenAll(people.Select(page => page.EvaluateAsync<double>("seen.longest")))).Max() / 1_000;

    /// <summary>Index of the node over which their pictures go.</summary>
    public static async Task<int> NodeOfAsync(IPage page) =>
        int.Parse(
            (await page.EvaluateAsync<string>("document.querySelector('#conference').dataset.node"))["node".Length..],
            CultureInfo.InvariantCulture
        ) - 1;

    private static async Task<IPage> EnterAsync(IBrowser browser, int node, string user)
    {
        var page = await (
            await browser.NewContextAsync(new() { Permissions = ["camera", "microphone"] })
        ).NewPageAsync();
        page.PageError += (_, error) => Console.WriteLine($"{user}'s page: {error}");
        page.Console += (_, line) => Console.WriteLine($"{user}'s page: {line.Text}");
        await page.AddInitScriptAsync(CallSteps.Watch + Seeing);
        await page.GotoAsync($"{SampleNodes.UrlOf(node)}/conference.html?user={user}&name={Conference}");
        await page.ClickAsync("#join");
        return page;
    }

    public static async Task SeesAsync(IPage page)
    {
        var before = await page.EvaluateAsync<int>("seen.pictures");
        await page.WaitForFunctionAsync("before => seen.pictures >= before + 5", before, new() { Timeout = 20_000 });
    }

    private static void Seen(string what) => Console.WriteLine($"{s_watch.Elapsed.TotalSeconds:0.0} s: {what}");
}
