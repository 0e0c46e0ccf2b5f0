using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>
/// The gap in the video when a node is killed with its media server, for this build's page and another one in turns.
/// </summary>
/// <remarks>
/// Two users are connected to the first node. The other two have the media servers, and any of the three may host the
/// conference.
/// </remarks>
internal static class Gaps
{
    private const int Rounds = 7;

    /// <param name="otherPage">The <c>wwwroot</c> of the sample of 54aa57a; null for none.</param>
    public static async Task<int> RunAsync(string? otherPage)
    {
        await using var nodes = new SampleNodes(([], ["--Cluster:Media:Janus", ""]), ([], []), ([], []));

        // A page that the test serves has no address, and so counts as public.
        return await nodes.BrowseAsync(
            [.. Meeting.Arguments, "--disable-features=LocalNetworkAccessChecks"],
            async browser =>
            {
                var gaps = new[] { null, otherPage }
                    .Distinct()
                    .Select(page => (Page: page, Seconds: new List<double>()))
                    .ToList();
                for (var round = 0; round < Rounds; round++)
                {
                    foreach (var (page, seconds) in gaps)
                        seconds.Add(await MeasureAsync(nodes, browser, page, $"call-{round}-{page is null}"));
                }

                foreach (var (page, seconds) in gaps)
                {
                    var all = string.Join(' ', seconds.Order().Select(gap => $"{gap:0.00}"));
                    Console.WriteLine(
                        $"{page ?? "this page"}: median {seconds.Order().ElementAt(Rounds / 2):0.00} s of {all}"
                    );
                }
            }
        );
    }

    private static async Task<double> MeasureAsync(
        SampleNodes nodes,
        IBrowser browser,
        string? folder,
        string conference
    )
    {
        var people = await Task.WhenAll(
            ((string[])["ann", "bob"]).Select(user => EnterAsync(browser, folder, user, conference))
        );
        await Task.WhenAll(people.Select(Pages.SeesAsync));
        await Task.Delay(TimeSpan.FromSeconds(2));
        var node = await Pages.NodeOfAsync(people[0]);
        foreach (var page in people)
            await page.EvaluateAsync("seen.longest = 0");
        await nodes[node].KillAsync();
        await Task.Delay(TimeSpan.FromSeconds(0.5));
        await Task.WhenAll(people.Select(Pages.SeesAsync));
        var gap = await Pages.LongestAsync(people);
        foreach (var page in people)
            await page.Context.CloseAsync();
        await nodes.RestartAsync(node);
        return gap;
    }

    private static async Task<IPage> EnterAsync(IBrowser browser, string? folder, string user, string conference)
    {
        var page = await (
            await browser.NewContextAsync(new() { Permissions = ["camera", "microphone"] })
        ).NewPageAsync();
        page.Console += (_, line) => Console.WriteLine($"{user}'s page: {line.Text}");
        await page.AddInitScriptAsync(Pages.Seeing);
        foreach (var file in folder is null ? [] : Directory.GetFiles(folder))
            await page.RouteAsync($"**/{Path.GetFileName(file)}*", route => route.FulfillAsync(new() { Path = file }));
        await page.GotoAsync(CallSteps.AddressOf(0, user, conference));
        if (folder is null)
            await page.ClickAsync("#join");
        return page;
    }
}
