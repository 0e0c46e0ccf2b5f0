using System.Text.RegularExpressions;
using ActorCluster.Client;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>People find their way on the chat page. Prints a line for each thing that was seen.</summary>
internal static class EverydayPages
{
    /// <summary>Safari's order: the composition ends first, and then comes the key that ended it.</summary>
    private const string KeyOfInputMethod = """
        (field, key) => {
          field.dispatchEvent(new CompositionEvent('compositionend'));
          field.dispatchEvent(new KeyboardEvent('keydown', { key, keyCode: 229, bubbles: true, cancelable: true }));
        }
        """;

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await using var nodes = new SampleNodes(1, withMedia: false);
        return await nodes.BrowseAsync(Meeting.Arguments, async browser =>
        {
            await using var bob = new ClusterClient(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = "bob" });
            await bob.ConnectAsync();
            foreach (var room in (string[])["General", "projekt-x", "support"])
                await bob.JoinAsync(room);
            await bob.DoAsync("projekt-x", "topic", text: "The new start page");
            var ann = await browser.OpenChatAsync(0, "ann");
            await RevalidateFilesAsync(ann);
            await FindRoomsAsync(ann);
            await MentionAsync(ann, bob);
            await FormatAsync(ann, bob);
            await TypeJapaneseAsync(ann);
            await FollowThreadAsync(ann, bob);
            await LinkAsync(browser, ann);
            await ModerateAsync(browser, ann);
            await CallAndBlockAsync(ann, bob);
            await WriteOfflineDuringABanAsync(ann, bob);
            await RevertATopicOfflineAsync(ann);
            await AccountPages.RunAsync(browser, ann);
        });
    }

    private static async Task FindRoomsAsync(IPage ann)
    {
        await ann.ReadsAsync("#directory", "The new start page");
        await ann.FillAsync("#room-name", "proj");
        await ann.PressAsync("#room-name", "Enter");
        await Expect(ann.Locator("#suggested button")).ToBeFocusedAsync();
        await ann.LooksGoodAsync("the public rooms");
        await ann.Keyboard.PressAsync("Enter");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("projekt-x");
        await ann.FillAsync("#room-name", "general");
        await ann.ClickAsync("#ways [value=room]");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("General");
        Console.WriteLine("rooms are found by a part of their names, and not made twice");
    }

    private static async Task MentionAsync(IPage ann, ClusterClient bob)
    {
        foreach (var text in (string[])["@Anna, write to info@annex.de", "＠ANNさん"])
            await bob.SayAsync("projekt-x", text);
        await Expect(ann.Room("projekt-x").Locator(".mark")).ToHaveTextAsync("2");
        await Expect(ann.Room("projekt-x").Locator(".mentions")).ToHaveTextAsync("@1");
        await ann.ReloadAsync();
        await Expect(ann.Locator("#title")).ToHaveTextAsync("General");
        await Expect(ann.Room("projekt-x").Locator(".mentions")).ToHaveTextAsync("@1");
        await ann.ChooseAsync("projekt-x");
        await Expect(ann.Locator("#log .mention .text")).ToHaveTextAsync("＠ANNさん");
        await ann.Keyboard.TypeAsync("Thanks @B");
        await Expect(ann.GetByRole(AriaRole.Option, new() { Name = "bob" })).ToBeVisibleAsync();
        await ann.Keyboard.PressAsync("Enter");
        await Expect(ann.Locator("#text")).ToHaveValueAsync("Thanks @bob ");
        await ann.Keyboard.PressAsync("Enter");
        await Expect(ann.Line("Thanks").Locator(".at")).ToHaveTextAsync("@bob");
        Console.WriteLine("mentions are completed and counted");
    }

    private static async Task FormatAsync(IPage ann, ClusterClient bob)
    {
        const string Scripts =
            "[a](javascript:bad=1) [b](JaVaScRiPt&#58;bad=1) [c](data:text/html,x) <javascript:bad=1> <img src=x onerror=bad=1>";
        await bob.SayAsync("projekt-x", Scripts);
        await bob.SayAsync(
            "projekt-x",
            "**Done**: `a*b*c` at \\\\files\\plans, https://example.org/_a_/b_(c)、[docs](https://example.org/d)\n- one\n- two\n```\n**kept**\n```"
        );
        var done = ann.Line("Done");
        await Expect(done.Locator("strong")).ToHaveTextAsync("Done");
        await Expect(done.Locator("code")).ToHaveTextAsync(["a*b*c", "**kept**"]);
        await Expect(done.Locator("a")).ToHaveTextAsync(["https://example.org/_a_/b_(c)", "docs"]);
        await Expect(done.Locator("li")).ToHaveTextAsync([new Regex("one$"), new Regex("two$")]);
        await Expect(done).ToContainTextAsync(@"\\files\plans");
        await Expect(ann.Line("bad=1").Locator(".text")).ToHaveTextAsync(Scripts);
        await Expect(ann.Line("bad=1").Locator(".text *")).ToHaveCountAsync(0);
        Console.WriteLine("Markdown is shown, and scripts stay text");
    }

    private static async Task TypeJapaneseAsync(IPage ann)
    {
        await ann.FillAsync("#text", "かいぎ");
        await ann.Locator("#text").EvaluateAsync(KeyOfInputMethod, "Enter");
        await Expect(ann.Locator("#text")).ToHaveValueAsync("かいぎ");
        await ann.SayAsync("会議");
        await ann.DoAsync("会議", "Edit");
        await ann.Locator("#text").EvaluateAsync(KeyOfInputMethod, "Escape");
        await Expect(ann.Locator("#log .chip")).ToBeVisibleAsync();
        await ann.PressAsync("#text", "Escape");
        Console.WriteLine("the keys of an input method neither send nor cancel");
    }

    private static async Task FollowThreadAsync(IPage ann, ClusterClient bob)
    {
        var root = await bob.SayAsync("projekt-x", "Which day?");
        await bob.SayAsync("projekt-x", "Something else");
        var reply = await bob.ReplyAsync("projekt-x", root, "Monday");
        await ann.Line("Which day?").GetByText("1 reply").ClickAsync();
        await ann.ReplyAsync("Agreed");
        await bob.EditAsync("projekt-x", reply, "Tuesday");
        await Expect(ann.Locator("#log .panel .text")).ToHaveTextAsync(["Which day?", "Tuesday", "Agreed"]);
        await Expect(ann.Line("Which day?").Locator(".replies")).ToHaveTextAsync("2 replies");
        await ann.LooksGoodAsync("a thread");
        await ann.GoBackAsync();
        await Expect(ann.Locator("#log .panel")).ToHaveCountAsync(0);
        await Expect(ann.Locator("#title")).ToHaveTextAsync("projekt-x");

        await ann.DoAsync("Something else", "Reply");
        await ann.FillAsync("#thread-text", "Yes, approved");
        var tab = await ann.Context.NewPageAsync();
        await tab.GotoAsync(ann.Url);
        await Expect(tab.Line("Something else").Locator("[part=draft]")).ToBeVisibleAsync();
        await tab.Line("Something else").Locator(".replies").ClickAsync();
        await Expect(tab.Locator("#thread-text")).ToHaveValueAsync("Yes, approved");
        await tab.PressAsync("#thread-text", "Enter");
        await Expect(ann.Locator("#log .panel .text")).ToHaveTextAsync(["Something else", "Yes, approved"]);
        await Expect(ann.Locator("#thread-text")).ToHaveValueAsync("");
        await ann.GoBackAsync();
        await ann.FillAsync("#text", "A long thought");
        await Expect(tab.Locator("#text")).ToHaveValueAsync("A long thought"); // Else typing there would replace it unseen.
        await ann.FillAsync("#text", "");
        await tab.CloseAsync();
        Console.WriteLine("a thread has a message and its replies, and two tabs share a draft with its target");
    }

    private static async Task LinkAsync(IBrowser browser, IPage ann)
    {
        await ann.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await ann.DoAsync("Which day?", "More", "Copy a link");
        await ann.ReadsAsync("#log", "copied");
        var link = await ann.EvaluateAsync<string>("navigator.clipboard.readText()");
        await ann.GoBackAsync();
        await Expect(ann.Locator("#title")).ToHaveTextAsync("General");

        var kim = await (await browser.NewContextAsync()).NewPageAsync();
        await kim.GotoAsync(link);
        await kim.ClickAsync("#switch");
        await kim.FillAsync("#name", "kim");
        await kim.FillAsync("#password", "correct horse battery");
        await kim.LooksGoodAsync("the sign-in");
        await kim.ClickAsync("#send");
        await kim.AgreeAsync();
        await Expect(kim.Line("Which day?")).ToBeFocusedAsync();
        await kim.GotoAsync($"{SampleNodes.UrlOf(0)}/#private=none-such&message=x");
        await kim.ReadsAsync("#notice", "no such room");
        await kim.Context.CloseAsync();
        Console.WriteLine("a link leads to its message, also through the sign-in");
    }

    private static async Task ModerateAsync(IBrowser browser, IPage ann)
    {
        var admin = await browser.OpenChatAsync(0, "operator");
        await admin.JoinAsync("projekt-x");
        await admin.DoAsync("Something else", "Delete", "Confirm delete");
        await admin.DoAsync("Which day?", "More", "Pin");
        await admin.ClickAsync("#more");
        await Expect(admin.Locator("#naming")).ToBeVisibleAsync();
        await admin.Context.CloseAsync();
        await ann.ChooseAsync("projekt-x");
        await ann.GetByText("1 pinned message").ClickAsync();
        await Expect(ann.Locator("#log .panel .text")).ToHaveTextAsync("Which day?");
        await Expect(ann.Line("Something else")).ToHaveCountAsync(0);
        Console.WriteLine("an admin moderates a room in which they have no role");
    }

    private static async Task CallAndBlockAsync(IPage ann, ClusterClient bob)
    {
        var withAnn = RoomAddress.Direct("ann");
        await bob.JoinAsync(withAnn);
        await bob.SayAsync(withAnn, "A quick call?");
        await ann.ChooseAsync("bob");
        var tab = await ann.RunAndWaitForPopupAsync(() => ann.ClickAsync("#call"));
        await tab.ReadsAsync("#preview-title", "ann, bob");
        await Expect(ann.Locator("[part=call-link]")).ToHaveAttributeAsync("href", tab.Url);
        await tab.JoinCallAsync();
        await tab.ReadsAsync("#trouble", "No media server is available");
        await tab.GotoAsync($"{SampleNodes.UrlOf(0)}/conference.html?user=ann");
        await tab.FillAsync("#name", "planning");
        await tab.FillAsync("#starts", "2099-03-04T10:00");
        await tab.PressAsync("#name", "Enter");
        await tab.ReadsAsync("#preview-title", "planning");
        await tab.GetByRole(AriaRole.Link, new() { Name = "Conferences" }).ClickAsync();
        await tab.ReadsAsync("#own", "Mar 4, 2099");
        await tab.CloseAsync();

        await ann.ClickAsync("#more");
        await ann.ClickAsync("#block");
        await Expect(ann.Locator("#block")).ToHaveTextAsync("Unblock");
        Assert.Equal(
            ErrorCodes.Blocked,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => bob.SayAsync(withAnn, "Hello?"))).Code
        );
        await ann.ClickAsync("#leave");
        await Expect(ann.Room("bob")).ToHaveCountAsync(0);
        await ann.FillAsync("#room-name", "bob");
        await ann.ClickAsync("#ways [value=direct]");
        await Expect(ann.Line("A quick call?")).ToBeVisibleAsync();
        await ann.ClickAsync("#more");
        await Expect(ann.Locator("#block")).ToHaveTextAsync("Unblock");
        Console.WriteLine("a call begins in a conversation, and a person is blocked");
    }

    /// <summary>Drops the frames in both directions until <c>window.reconnect()</c> is called.</summary>
    private static async Task HoldCommandsAsync(IPage ann)
    {
        await ann.EvaluateAsync(
            """
            () => {
              const { send } = WebSocket.prototype;
              WebSocket.prototype.send = function () {
                this.onmessage = null;
                window.reconnect = () => {
                  WebSocket.prototype.send = send;
                  this.close();
                };
              };
            }
            """
        );
    }

    private static async Task RevertATopicOfflineAsync(IPage ann)
    {
        await ann.JoinAsync("attic");
        await ann.ClickAsync("#more");
        await HoldCommandsAsync(ann);
        foreach (var (input, text) in new[] { ("#new-topic", "Boxes"), ("#new-topic", ""), ("#new-title", "Loft") })
        {
            await ann.FillAsync(input, text);
            await ann.PressAsync(input, "Enter");
        }

        await ann.EvaluateAsync("() => window.reconnect()");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("Loft");
        await Expect(ann.Locator("#topic")).ToHaveTextAsync("");
        Console.WriteLine("of the topics that wait for a connection, the last one wins");
    }

    private static async Task RevalidateFilesAsync(IPage ann)
    {
        var reusable = await ann.EvaluateAsync<string[]>(
            """
            async () => {
              const files = performance.getEntriesByType('resource').map(({ name }) => name)
                .filter(url => /\.(js|css|json)$/.test(url));
              const replies = await Promise.all(['.', ...files].map(url => fetch(url)));
              return [...files.filter(url => !url.includes('/assets/')),
                ...replies.filter(reply => reply.headers.get('Cache-Control') !== 'no-cache').map(({ url }) => url)];
            }
            """
        );
        if (reusable.Length > 0)
            throw new InvalidOperationException($"After an upgrade, a browser may use its old copy of {reusable[0]}.");
        Console.WriteLine("the browser asks for each of the page's files again");
    }

    private static async Task WriteOfflineDuringABanAsync(IPage ann, ClusterClient bob)
    {
        string[] rooms = ["porch", "shed"];
        foreach (var room in rooms)
        {
            await bob.JoinAsync(room);
            await ann.JoinAsync(room);
        }

        await HoldCommandsAsync(ann);
        foreach (var room in rooms)
        {
            await ann.ChooseAsync(room);
            await ann.SayAsync($"Late in the {room}");
            await Expect(ann.Locator("[part=pending]")).ToBeVisibleAsync();
            await bob.DoAsync(room, "ban", "ann");
        }

        await ann.EvaluateAsync("() => window.reconnect()");
        foreach (var room in rooms)
        {
            await Expect(ann.Room(room)).ToHaveCountAsync(0);
            await ann.ReadsAsync("#room-notices", $"Not sent: “Late in the {room}”");
        }

        await ann.LooksGoodAsync("notices about rooms");
        foreach (var room in rooms)
            await ann.ClickAsync($"#room-notices p:has-text('{room}') button");
        await Expect(ann.Locator("#room-notices")).ToBeHiddenAsync();
        Console.WriteLine("a message that waits during a ban is reported");
    }
}
