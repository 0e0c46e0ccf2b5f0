using ActorCluster.Client;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>Pictures of the chat page for the guide: a team on a usual day.</summary>
internal static class ChatPhotos
{
    private const string Room = "launch";

    private static readonly (string Who, string Text)[] s_talk =
    [
        ("Zoë", "Morning! The release notes are **ready**: https://example.com/notes"),
        ("Zoë", "Who has time for a last look?"),
        ("Amir", "I do, give me ten minutes."),
        (
            "Mara",
            "The new start page is on the test server. Please try it on a phone as well, there are two more buttons."
        ),
        ("Amir", "Two typing errors and a broken link, else they read well."),
        ("Zoë", "Fixed, thanks! @Mara shall we go?"),
    ];

    public static async Task TakeAsync(IBrowser browser, string folder)
    {
        var people = new Dictionary<string, ClusterClient>();
        foreach (var name in new[] { "Mara", "Zoë", "Amir", "Jonas" })
        {
            people[name] = new(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = name });
            await people[name].ConnectAsync();
            await people[name].JoinAsync(Room);
        }
        await people["Mara"].DoAsync(Room, "topic", text: "Version 2 goes out on Thursday");
        var said = new List<long>();
        foreach (var (who, text) in s_talk)
            said.Add(await people[who].SayAsync(Room, text));
        foreach (var who in new[] { "Zoë", "Amir", "Jonas" })
            await people[who].ReactAsync(Room, said[3], "🎉");
        await people["Jonas"].ReplyAsync(Room, said[3], "Works on mine, also in `dark` mode.");
        await people["Mara"].PinMessageAsync(Room, said[0]);
        foreach (var room in new[] { "design", "support", "weekend hike" })
        foreach (var who in people.Values)
            await who.JoinAsync(room);
        await people["Jonas"].SayAsync("support", "Two questions about the new search");
        foreach (var who in new[] { "Amir", "Zoë" })
        {
            await people[who].JoinAsync(RoomAddress.Direct("Mara"));
            await people[who].SayAsync(RoomAddress.Direct("Mara"), "Lunch at noon?");
        }
        await people["Amir"].SetStatusAsync("busy", "reading");

        var page = await browser.OpenChatAsync(0, "Mara");
        await page.SetViewportSizeAsync(1_280, 830);
        await page.ChooseAsync(Room);
        await page.SayAsync("Yes. 🚀");
        await Expect(page.Line("Yes.")).ToBeVisibleAsync();
        await Expect(page.Room("Amir"))
            .ToHaveClassAsync(new System.Text.RegularExpressions.Regex("busy"), new() { Timeout = 15_000 });
        await page.GetByText("1 reply").ClickAsync();
        await Expect(page.Locator("#log .panel code")).ToBeVisibleAsync();
        await page.Mouse.MoveAsync(0, 0);
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, "chat.png") });
        await page.Keyboard.PressAsync("Escape");
        await page.SetViewportSizeAsync(390, 700);
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, "chat-phone.png") });
        await page.Context.CloseAsync();
        foreach (var client in people.Values)
            await client.DisposeAsync();
    }
}
