using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>
/// A meeting on the sample's page from the preview to the next day's. Prints a line for each thing that was seen.
/// </summary>
internal static class CallPages
{
    private const string Name = "daily";

    private const string Screen = """
        navigator.mediaDevices.getDisplayMedia = () => navigator.mediaDevices.getUserMedia({ video: { width: 1280, height: 720, frameRate: 3 } });
        """;

    /// <param name="photos">Folder for pictures of the page; with it, nothing else is done.</param>
    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync(string? photos)
    {
        await using var nodes = new SampleNodes(1, withMedia: true);
        string[] arguments =
        [
            .. Meeting.Arguments.Where(argument => !argument.StartsWith("--autoplay", StringComparison.Ordinal)),
        ];
        return await nodes.BrowseAsync(arguments, async browser =>
        {
            if (photos is not null)
            {
                await CallPhotos.TakeAsync(browser, photos);
                return;
            }
            var ann = await PreviewAsync(browser);
            var bob = await ComeWithoutMicrophoneAsync(browser, ann);
            await ShareScreenAsync(ann, bob);
            await UnplugAsync(bob, ann);
            await AdmitGuestAsync(browser, ann);
            await MeetAgainAsync(ann, bob);
            await WebinarPages.RunAsync(ann, bob);
        });
    }

    private static string Denying(string kind, string error) =>
        $$"""
            const ask = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
            navigator.mediaDevices.getUserMedia = wanted => wanted.{{kind}} ? Promise.reject(new DOMException('No.', '{{error}}')) : ask(wanted);
            """;

    private static async Task<IPage> PreviewAsync(IBrowser browser)
    {
        var ann = await browser.OpenCallAsync($"{SampleNodes.UrlOf(0)}/conference.html?user=ann", Screen);
        await ann.FillAsync("#name", Name);
        await ann.LooksGoodAsync("the list of conferences");
        await ann.PressAsync("#name", "Enter");
        await Expect(ann.Locator("#mirror")).ToBeVisibleAsync();
        Assert.Equal(AddressOf(0, "ann", Name), ann.Url);
        await ann.ClickAsync("#try-camera");
        await ann.SelectOptionAsync(
            "#preview-devices-audioinput",
            new SelectOptionValue { Label = "Fake Audio Input 2" }
        );
        await ann.ReloadAsync();
        await Expect(ann.Locator("#preview-devices-audioinput option:checked")).ToHaveTextAsync("Fake Audio Input 2");
        await Expect(ann.Locator("#no-picture")).ToBeVisibleAsync();
        await ann.LooksGoodAsync("the preview");
        Assert.Equal(0, await ann.EvaluateAsync<int>("connections.length"));
        Console.WriteLine("the preview sends nothing, and keeps the choices");
        return await ann.JoinCallAsync();
    }

    /// <summary>
    /// A click on Join lets Chromium play sound, so the page is told that it does not, as by a stricter browser.
    /// </summary>
    private static async Task<IPage> ComeWithoutMicrophoneAsync(IBrowser browser, IPage ann)
    {
        var bob = await browser.OpenCallAsync(
            AddressOf(0, "bob", Name),
            Denying("audio", "NotAllowedError")
                + """
                const play = HTMLMediaElement.prototype.play;
                HTMLMediaElement.prototype.play = function () {
                  if (this.localName !== 'audio' || window.event?.type === 'click') return play.call(this);
                  this.autoplay = false;
                  return Promise.reject(new DOMException('No.', 'NotAllowedError'));
                };
                """
        );
        await bob.ReadsAsync("#notice", "The microphone is blocked");
        await bob.JoinCallAsync();
        await ann.SeesAsync("bob");
        Assert.True(
            (await ann.Picture("bob").BoundingBoxAsync())!.Width > 900,
            "The other of two does not have the stage."
        );
        await Expect(bob.Locator("audio[data-user=ann]"))
            .ToHaveJSPropertyAsync("paused", true, new() { Timeout = 15_000 });
        await bob.ClickAsync("#unblock");
        await Expect(bob.Locator("audio[data-user=ann]")).ToHaveJSPropertyAsync("paused", false);
        Console.WriteLine("somebody without a microphone is seen, and is told that the sound is blocked");
        return bob;
    }

    private static async Task UnplugAsync(IPage bob, IPage ann)
    {
        await bob.Picture("bob")
            .EvaluateAsync(
                "video => { const [track] = video.srcObject.getTracks(); track.stop(); track.dispatchEvent(new Event('ended')); }"
            );
        await bob.ReadsAsync("#notice", "The camera was disconnected");
        await Expect(ann.Picture("bob")).ToHaveCountAsync(0);
        await bob.GetByLabel("Turn the camera on").Last.ClickAsync();
        await ann.SeesAsync("bob");
        await bob.ClickAsync("#camera");
        Console.WriteLine("a camera that is unplugged is told of, and can come back");
    }

    private static async Task ShareScreenAsync(IPage ann, IPage bob)
    {
        await ann.ClickAsync("#screen");
        await bob.SeesAsync("ann", "screen");
        Assert.True(
            (await bob.Picture("ann", "screen").BoundingBoxAsync())!.Width > 900,
            "The screen does not have the stage."
        );
        await bob.SetViewportSizeAsync(390, 800);
        await UntilAsync(
            "the screen fills a phone",
            async () => (await bob.Picture("ann", "screen").BoundingBoxAsync())!.Width,
            width => width is > 350 and < 390
        );
        await bob.ClickAsync("#show-chat");
        await bob.SayAsync("Can you **zoom** in?");
        await bob.ReadsAsync("#messages strong", "zoom");
        await bob.LooksGoodAsync("a shared screen");
        await ann.ClickAsync("#screen");
        await Expect(bob.Picture("ann", "screen")).ToHaveCountAsync(0);
        Console.WriteLine("a shared screen takes the stage");
    }

    private static async Task AdmitGuestAsync(IBrowser browser, IPage ann)
    {
        await ann.ClickAsync("#share");
        await ann.ClickAsync("#make-link");
        await ann.ReadsAsync("#shared", "valid until");
        await ann.LooksGoodAsync("the links of a conference");
        var link = await ann.InputValueAsync("#guest-link");
        await ann.Keyboard.PressAsync("Escape");

        var guest = await browser.OpenCallAsync(link, Denying("video", "NotFoundError"));
        await guest.FillAsync("#guest-name", "<b>Kim</b>");
        await guest.ClickAsync("#join");
        await guest.ReadsAsync("#waits", "until a host lets you in");
        await ann.ReadsAsync("#waiting", "<b>Kim</b> (guest) is waiting.");
        await ann.ClickAsync("#show-people");
        await ann.LooksGoodAsync("a guest who waits");
        await ann.SetViewportSizeAsync(740, 360);
        await UntilAsync(
            "a phone on its side has pictures",
            async () => (await ann.Locator("#people").BoundingBoxAsync())!.Height,
            height => height > 150
        );
        await ann.SetViewportSizeAsync(1_280, 800);
        await ann.GetByText("Let in").ClickAsync();
        await Expect(ann.Locator("audio[data-user^='<b>Kim']")).ToBeAttachedAsync(new() { Timeout = 20_000 });
        await Expect(guest.Locator("#messages li, .top nav")).ToHaveCountAsync(0);
        await ann.Locator("#roster li", new() { HasText = "Kim" }).GetByText("Mute").ClickAsync();
        await Expect(guest.Locator("#mute")).ToHaveAccessibleNameAsync("Turn the microphone on");
        await guest.ReadsAsync("#notice", "A host has muted you");
        await guest.EvaluateAsync(
            "connections.flatMap(c => c.getSenders()).findLast(s => s.track?.kind === 'audio').track.dispatchEvent(new Event('ended'))"
        );
        await guest.ReadsAsync("#notice", "The microphone was disconnected. Now using");
        await ChangeMicrophoneAsync(guest, isOn: false);
        await guest.ClickAsync("#mute");
        await ChangeMicrophoneAsync(guest, isOn: true);
        await Expect(ann.Locator("#roster li", new() { HasText = "Kim" }).GetByLabel("muted")).ToHaveCountAsync(0);

        await ann.ClickAsync("#share");
        await ann.ClickAsync("#revoke");
        await ann.ReadsAsync("#shared", "revoked");
        await ann.Keyboard.PressAsync("Escape");
        await guest.ClickAsync("#leave");
        await guest.ClickAsync("#rejoin");
        await guest.ClickAsync("#join");
        await guest.ReadsAsync("#notice", "was revoked");
        await guest.Context.CloseAsync();
        var forger = await browser.OpenCallAsync($"{link[..^8]}AAAAAAAA");
        await forger.FillAsync("#guest-name", "Eve");
        await forger.ClickAsync("#join");
        await forger.ReadsAsync("#notice", "is not valid");
        await forger.Context.CloseAsync();
        Console.WriteLine("a guest comes through the lobby, and not with a revoked or forged link");
    }

    /// <summary>Another microphone is as muted as the one before.</summary>
    private static async Task ChangeMicrophoneAsync(IPage page, bool isOn)
    {
        var label = isOn ? "Fake Audio Input 1" : "Fake Audio Input 2";
        await page.ClickAsync("#options");
        await page.SelectOptionAsync("#call-devices-audioinput", new SelectOptionValue { Label = label });
        await page.Keyboard.PressAsync("Escape");
        await UntilAsync(
            $"{label} is sent",
            () => page.EvaluateAsync<string>(SentAudio),
            sent => sent == $"{label} {(isOn ? "on" : "off")}"
        );
    }

    private static async Task MeetAgainAsync(IPage ann, IPage bob)
    {
        await ann.ClickAsync("#options");
        await ann.LooksGoodAsync("the settings of a conference");
        await ann.ClickAsync("#end");
        await Expect(bob.Locator("#conference")).ToBeVisibleAsync();
        await ann.AgreeAsync();
        await bob.ReadsAsync("#over-title", "has ended");
        foreach (var page in (IPage[])[ann, bob])
            await Expect(page.Locator("#last-chat strong")).ToBeInViewportAsync();
        await bob.ClickAsync("#rejoin");
        await bob.ClickAsync("#join");
        await bob.ReadsAsync("#waits", "until a host starts the next one");
        await ann.ClickAsync("#rejoin");
        await ann.JoinCallAsync();
        await ann.ReadsAsync("#facts", "2 people");
        Console.WriteLine("the next meeting has the same link");
    }
}
