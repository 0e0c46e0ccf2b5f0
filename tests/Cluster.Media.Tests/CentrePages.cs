using ActorCluster.Client;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>
/// An operator in the control centre of two nodes, in a network that <see cref="OwnNetwork"/> made; then in that of a
/// <see cref="LargeCentre"/>.
/// </summary>
internal static class CentrePages
{
    private const string Markup = "<img src=x onerror=alert(1)>";

    /// <param name="photos">Folder for a picture of the page; null: none is taken.</param>
    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync(string? photos)
    {
        await using var nodes = new SampleNodes(
            2,
            withMedia: false,
            "--Cluster:Descriptions:node1",
            "Tokyo, rack 4",
            "--Cluster:Descriptions:node2",
            photos is null ? Markup : "Osaka",
            "--Cluster:Webhooks:crm:Url",
            $"{SampleNodes.UrlOf(0)}/no-receiver",
            "--Cluster:Webhooks:crm:Secret",
            "a secret of its own",
            "--Cluster:Webhooks:crm:Events",
            "message.sent",
            "--Cluster:Backup:MaxAge",
            "26h"
        );
        return await nodes.BrowseAsync(["--disable-gpu"], async browser =>
        {
            await OperateAsync(nodes, await browser.NewPageAsync(), photos);
            await LargeCentre.MeasureAsync(browser);
        });
    }

    public static ILocator Row(this IPage page, string table, params string[] texts) =>
        texts
            .Aggregate(page.Locator($"[data-rows={table}] tbody tr"), (rows, text) =>
                rows.Filter(new() { HasText = text })
            )
            .First;

    private static async Task OperateAsync(SampleNodes nodes, IPage page, string? photos)
    {
        await using (var client = new ClusterClient(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = "ann" }))
        {
            await client.ConnectAsync();
            foreach (var room in Enumerable.Range(0, 12).Select(i => $"team-{i}").Append(Markup))
                await client.JoinAsync(room);
        }
        var errors = new List<string>();
        page.PageError += (_, error) => errors.Add(error);
        await page.GotoAsync($"{SampleNodes.UrlOf(0)}/cluster");
        Assert.Contains("sign-in.html", page.Url, StringComparison.Ordinal);
        await page.GotoAsync($"{SampleNodes.UrlOf(0)}/cluster/?user=operator");

        await BeginAsync(page.Row("nodes", "node1"), "Drain");
        await page.LooksGoodAsync("a question");
        await page.Keyboard.PressAsync("Escape");
        await ActAsync(page.Row("nodes", "node2"), "Set mode", "Controller");
        await page.Row("controllers", "node-controller").Locator("[data-label=Node]:text('node2')").WaitForAsync();

        await page.ClickAsync("#parts >> text=Jobs");
        await ActAsync(page.Row("kinds", "announce"), "Submit", "team-1: hello");
        await page.Row("jobs", "✓ Done", "message 3").WaitForAsync();
        await page.LooksGoodAsync("jobs");

        await page.ClickAsync("#parts >> text=Feed");
        await ActAsync(page.Row("stuck", "webhook-crm", "room/team-1", "The receiver responded with 4"), "Retry");
        await page.Locator("#outcome", new() { HasText = "is being retried" }).WaitForAsync();
        await page.LooksGoodAsync("feed");
        await ActAsync(page.Row("stuck", "room/team-1"), "Skip");
        await page.Locator("#outcome", new() { HasText = "is skipped" }).WaitForAsync();
        await page.Locator("[data-rows=stuck] caption").WaitForAsync();

        await page.ClickAsync("#parts >> text=Effects");
        await page.Locator("[data-rows=stuckEffects] caption").WaitForAsync();

        await page.ClickAsync("#parts >> text=Settings");
        await ActAsync(page.Row("settings", "AtOnce"), "Change", Markup);
        await page.Locator("#refusal", new() { HasText = $"is '{Markup}'; give a whole number" }).WaitForAsync();
        await page.FillAsync("#field input", "4");
        await page.Keyboard.PressAsync("Enter");
        await page.Row("settings", "AtOnce", "4", "operator").WaitForAsync();

        await page.ClickAsync("#parts >> text=Rooms");
        await ActAsync(page.Row("rooms", Markup, "fewest shards"), "Move");
        await page.Row("rooms", Markup, "an operator has moved it").WaitForAsync();
        await page.LooksGoodAsync("rooms");
        await page.ClickAsync("#parts >> text=Audit");
        await page.Row("audit", "user operator", "move shard").WaitForAsync();
        await page.Row("audit", "user operator", "skip event", "webhook-crm").WaitForAsync();
        Assert.Equal(0, await page.Row("audit", "drain").CountAsync());

        await page.ClickAsync("#parts >> text=Nodes");
        await page.Row("usage", "node2", "MB", "%").WaitForAsync();
        await page.Locator("#charts .legend", new() { HasText = "node2" }).WaitForAsync();
        Assert.Equal(6, await page.Locator("#charts figure").CountAsync());
        await nodes[1].KillAsync();
        await page.Row("nodes", "node2", "✗ out").WaitForAsync();
        await page.Row("controllers", "node2 is down: its process has ended").WaitForAsync();
        await page.Locator("#absent", new() { HasText = "Down or unreachable: node2" }).WaitForAsync();
        await page.Locator("#backup-age", new() { HasText = "No backup has been made." }).WaitForAsync();
        await page.Row("conditions", "backup-old", "actorcluster backup FOLDER")
            .WaitForAsync(new() { Timeout = 90_000 });
        await page.LooksGoodAsync("nodes");
        if (photos is not null)
            await page.ScreenshotAsync(
                new()
                {
                    Path = Path.Combine(photos, "centre.png"),
                    FullPage = true,
                    Clip = new() { Width = 1280, Height = 1230 },
                }
            );
        await page.ClickAsync("#parts >> text=Events");
        await page.Row("decisions", "node2 is lost", "keep-majority").WaitForAsync();

        await nodes[0].KillAsync();
        await page.Locator("#alarm", new() { HasText = "What you see is old" }).WaitForAsync();
        Assert.Equal(0, await page.Locator("img").CountAsync());
        Assert.Empty(errors);
        await page.CloseAsync();
    }

    private static Task BeginAsync(ILocator row, string deed) =>
        row.GetByRole(AriaRole.Button, new() { Name = deed }).ClickAsync();

    private static async Task ActAsync(ILocator row, string deed, string? value = null)
    {
        await BeginAsync(row, deed);
        if (value is not null)
            await row.Page.Locator("#field > *").EvaluateAsync("(field, value) => field.value = value", value);
        await row.Page.ClickAsync("#yes");
    }
}
