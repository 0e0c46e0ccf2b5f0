using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>What people do on the sample's chat page.</summary>
internal static class ChatSteps
{
    public static async Task<IPage> OpenChatAsync(this IBrowser browser, int node, string user)
    {
        var page = await (
            await browser.NewContextAsync(
                new()
                {
                    ViewportSize = new() { Width = 1_280, Height = 800 },
                }
            )
        ).NewPageAsync();
        page.PageError += (_, error) => Console.WriteLine($"{user}'s page: {error}");
        page.RequestFailed += (_, request) =>
        {
            if (request.Failure != "net::ERR_ABORTED")
                Console.WriteLine($"{user}'s page: {request.Failure} for {request.Url}");
        };
        await page.GotoAsync($"{SampleNodes.UrlOf(node)}/?user={Uri.EscapeDataString(user)}");
        await Expect(page.Locator("#chat")).ToBeVisibleAsync(Within(15));
        return page;
    }

    public static async Task JoinAsync(this IPage page, string room)
    {
        await page.FillAsync("#room-name", room);
        await page.ClickAsync("#ways [value=room]");
        await Expect(page.Locator("#title")).ToHaveTextAsync(room, new() { Timeout = 15_000 });

        // The room shows at once. Its members are counted when the server has accepted the join.
        await Expect(page.Locator("#more")).ToContainTextAsync(new Regex("member|Invite"), new() { Timeout = 15_000 });
    }

    public static async Task ChooseAsync(this IPage page, string room)
    {
        await page.Room(room).ClickAsync();
        await Expect(page.Locator("#title")).ToHaveTextAsync(room);
    }

    public static async Task SayAsync(this IPage page, string text)
    {
        await page.FillAsync("#text", text);
        await page.PressAsync("#text", "Enter");
    }

    public static async Task ReplyAsync(this IPage page, string text)
    {
        await page.FillAsync("#thread-text", text);
        await page.PressAsync("#thread-text", "Enter");
    }

    /// <summary>Presses what the pointer finds on a message, each button in turn.</summary>
    public static async Task DoAsync(this IPage page, string message, params string[] buttons)
    {
        var actions = page.Line(message).Locator(".actions");
        await page.Line(message).HoverAsync();
        foreach (var name in buttons)
            await actions.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
    }

    public static Task AgreeAsync(this IPage page) => page.ClickAsync("dialog [value=yes]");

    public static ILocator Room(this IPage page, string name) =>
        page.Locator("#rooms [part~=room]", new() { HasText = name });

    public static ILocator Line(this IPage page, string text) =>
        page.Locator("#log .room [part~=message]", new() { Has = page.Locator(".text", new() { HasText = text }) });

    public static LocatorAssertionsToBeVisibleOptions Within(int seconds) => new() { Timeout = seconds * 1_000 };
}
