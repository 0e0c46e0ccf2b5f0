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
        ("Zoë", "Morning! The release notes are **ready**. Who has time for a last look?"),
        (
            "Amir",
            "Load test:\n| Page | Before | Now |\n|---|--:|--:|\n| Start | 840 ms | 210 ms |\n| Search | 390 ms | 120 ms |"
        ),
    ];

    private const string DrawHills = """
        () => {
          const canvas = Object.assign(document.createElement('canvas'), { width: 1600, height: 800 });
          const pen = canvas.getContext('2d');
          const sky = pen.fillStyle = pen.createLinearGradient(0, 0, 0, 600);
          ['#6aa8e8', '#ffd9a8'].forEach((colour, stop) => sky.addColorStop(stop, colour));
          pen.fillRect(0, 0, 1600, 800);
          ['#8d8fc4', '#5a67a8', '#2f3f73'].forEach((colour, row) => {
            const hills = new Path2D('M 1600 800 H 0');
            for (let x = 0; x <= 1600; x += 8) hills.lineTo(x, 430 + row * 120 + 60 * Math.sin(x / 170 + row * 2) + 25 * Math.sin(x / 61 + row));
            pen.fillStyle = colour;
            pen.fill(hills);
          });
          return canvas.toDataURL().split(',')[1];
        }
        """;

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
        foreach (var who in new[] { "Mara", "Zoë", "Jonas" })
            await people[who].ReactAsync(Room, said[1], "🎉");
        await people["Amir"].ReplyAsync(Room, said[0], "I do, give me ten minutes.");
        await people["Jonas"]
            .ReplyAsync(Room, said[0], "Two things:\n- the link to `setup.md` is broken\n- the date says 2026");
        await people["Zoë"].ReplyAsync(Room, said[0], "Fixed, thanks :tada:");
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
        await page.SetViewportSizeAsync(1_280, 820);
        await page.ChooseAsync(Room);
        var hills = Convert.FromBase64String(await page.EvaluateAsync<string>(DrawHills));
        await page.SetInputFilesAsync(
            "#log input[type=file]",
            new FilePayload
            {
                Name = "start.png",
                MimeType = "image/png",
                Buffer = hills,
            }
        );
        await page.SayAsync("The picture for the start page");
        await Expect(page.Line("The picture").Locator(".picture img")).ToHaveJSPropertyAsync("naturalWidth", 640);
        await Expect(page.Room("Amir").Locator("[data-show=busy]")).ToBeVisibleAsync(ChatSteps.Within(15));
        await page.GetByText("3 replies").ClickAsync();
        await Expect(page.Locator("#log .panel code")).ToBeVisibleAsync();
        await page.Mouse.MoveAsync(0, 0);
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, "chat.png") });
        await page.Keyboard.PressAsync("Escape");
        await page.SetViewportSizeAsync(390, 690);
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, "chat-phone.png") });
        await page.Context.CloseAsync();
        foreach (var client in people.Values)
            await client.DisposeAsync();
    }
}
