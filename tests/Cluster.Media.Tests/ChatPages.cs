using System.Text;
using ActorCluster.Client;
using Microsoft.Playwright;
using static ActorCluster.Media.Tests.ChatSteps;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>People chat on the sample's page, on two nodes. Prints a line for each thing that was seen.</summary>
internal static class ChatPages
{
    private const string Picture =
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="; // One point.

    /// <param name="photos">Folder for pictures of the page; null: none are taken.</param>
    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync(string? photos)
    {
        await using var nodes = new SampleNodes(2, withMedia: false);
        return await nodes.BrowseAsync([], async browser =>
        {
            if (photos is not null)
                await ChatPhotos.TakeAsync(browser, photos);
            var (ann, bob) = (await browser.OpenChatAsync(0, "ann"), await browser.OpenChatAsync(1, "bob"));
            await TalkAsync(ann, bob);
            await ChangeAsync(ann, bob);
            await ShareAsync(ann, bob);
            await InviteAsync(ann, bob);
            await FindAsync(ann);
            await HideAsync(ann, bob);
            await ChatByKeyboard.RunAsync(browser);
            await SpellAsync(browser, bob);
            await SignInAsync(browser);
            await BenchPages.RunAsync(browser);

            await bob.ChooseAsync("lobby");
            await nodes[0].KillAsync();
            await ann.ChooseAsync("lobby");
            await ann.SayAsync("Still here");
            await Expect(bob.Line("Still here")).ToBeVisibleAsync(Within(15));
            Console.WriteLine("ann goes on at another node");
        });
    }

    private static async Task TalkAsync(IPage ann, IPage bob)
    {
        await ann.LooksGoodAsync("no room");
        await ann.JoinAsync("lobby");
        await ann.SayAsync("   ");
        await ann.SayAsync("<b>Hello</b> https://example.com/a?b=1.");
        await bob.JoinAsync("lobby");
        var hello = bob.Line("<b>Hello</b>");
        await Expect(hello).ToBeVisibleAsync(); // Text stays text, said before he came or not.
        await Expect(hello.Locator("a")).ToHaveAttributeAsync("href", "https://example.com/a?b=1");
        await Expect(bob.Locator("#log .text")).ToHaveCountAsync(1); // Nobody says nothing.
        await Expect(bob.Locator("#more")).ToHaveTextAsync("2 members");

        await ann.JoinAsync("side room");
        await ann.FillAsync("#text", "half a thou");
        await bob.SayAsync("ann, are you there?");
        await Expect(ann.Room("lobby").Locator(".mark")).ToHaveTextAsync("1");
        await ann.ChooseAsync("lobby");
        await Expect(ann.Locator("#log .unread + li")).ToContainTextAsync("ann, are you there?"); // What is new begins there.
        await Expect(ann.Locator("#text")).ToHaveValueAsync(""); // Each room has its own draft.
        await Expect(ann.Locator("#rooms .mark:visible")).ToHaveCountAsync(0);
        await ann.ChooseAsync("side room");
        await Expect(ann.Locator("#text")).ToHaveValueAsync("half a thou");
        await ann.FillAsync("#text", "");
        await ann.ChooseAsync("lobby");
        Console.WriteLine("they read each other, and what is unread");
    }

    private static async Task ChangeAsync(IPage ann, IPage bob)
    {
        await ann.SayAsync("See you at tne");
        await ann.DoAsync("See you at tne", "Edit");
        await ann.SayAsync("See you at ten");
        await Expect(bob.Line("See you at ten")).ToContainTextAsync("(edited)");
        await bob.DoAsync("See you at ten", "React with 👍");
        await Expect(ann.Line("See you at ten").Locator(".reactions")).ToHaveTextAsync("👍 1");
        await bob.DoAsync("See you at ten", "Reply");
        await bob.CheckAsync("[part=in-room] input");
        await bob.ReplyAsync("Fine");
        await Expect(ann.Line("Fine").Locator(".quote")).ToContainTextAsync("See you at ten");
        await ann.SayAsync("My password is hunter2");
        await Expect(bob.Line("hunter2")).ToBeVisibleAsync();
        await ann.DoAsync("hunter2", "Delete", "Confirm delete");
        await Expect(bob.Line("hunter2")).ToHaveCountAsync(0);
        await ann.Line("See you at ten").HoverAsync();
        await ann.LooksGoodAsync("a room");
        await bob.ReloadAsync();
        await bob.ChooseAsync("lobby"); // One's rooms are there again.
        await Expect(bob.Line("See you at ten").Locator(".reactions")).ToHaveTextAsync("👍 1");
        await Expect(bob.Line("hunter2")).ToHaveCountAsync(0);
        Console.WriteLine("messages are changed for all, now and later");
    }

    private static async Task ShareAsync(IPage ann, IPage bob)
    {
        var (picture, notes) = (Convert.FromBase64String(Picture), Encoding.UTF8.GetBytes("<script>alert(1)</script>"));
        await ann.FillAsync("#text", "Our plan");
        await ann.SetInputFilesAsync(
            "#log input[type=file]",
            (FilePayload[])
                [
                    new()
                    {
                        Name = "plan.png",
                        MimeType = "image/png",
                        Buffer = picture,
                    },
                    new()
                    {
                        Name = "notes <b>.html",
                        MimeType = "text/html",
                        Buffer = notes,
                    },
                ]
        );
        await Expect(ann.Locator("#log .chip")).ToHaveCountAsync(2);
        await ann.PressAsync("#text", "Enter");
        var line = bob.Line("Our plan");
        await Expect(line.Locator(".file:has-text('plan.png') img")).ToHaveJSPropertyAsync("naturalWidth", 1);
        var saved = await bob.RunAndWaitForDownloadAsync(() =>
            line.GetByRole(AriaRole.Button, new() { Name = "notes <b>.html" }).ClickAsync()
        );
        if (!(await File.ReadAllBytesAsync(await saved.PathAsync())).SequenceEqual(notes))
            throw new PlaywrightException($"{saved.SuggestedFilename} is not what ann sent.");

        // Dropped, without a word, and one of two taken back.
        await bob.EvaluateAsync(
            """
            picture => {
              const files = new DataTransfer();
              for (const name of ['wrong.png', 'right.png']) files.items.add(new File([Uint8Array.from(atob(picture), c => c.charCodeAt(0))], name));
              document.getElementById('room').dispatchEvent(new DragEvent('drop', { dataTransfer: files, bubbles: true, cancelable: true }));
            }
            """,
            Picture
        );
        await bob.GetByLabel("Do not send wrong.png").ClickAsync();
        await ann.RouteAsync("**/ws/files/**", route => route.AbortAsync());
        await bob.PressAsync("#text", "Enter");
        await Expect(ann.Locator("#log .file:has-text('right.png')"))
            .ToContainTextAsync("The picture cannot be loaded.");
        await ann.UnrouteAllAsync();
        await Expect(ann.Locator("#log .file:has-text('right.png') img")).ToHaveJSPropertyAsync("naturalWidth", 1);
        await Expect(ann.Locator("#log .file:has-text('wrong.png')")).ToHaveCountAsync(0);
        await Expect(bob.Locator("#log .chip")).ToHaveCountAsync(0);
        Console.WriteLine("they share files over two nodes");
    }

    private static async Task InviteAsync(IPage ann, IPage bob)
    {
        await ann.FillAsync("#room-name", "Budget");
        await ann.ClickAsync("#ways [value=private]");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("Budget");
        await ann.ClickAsync("#more");
        foreach (var answer in new[] { "#decline", "#accept" })
        {
            await ann.FillAsync("#whom", "bob");
            await ann.PressAsync("#whom", "Enter");
            await bob.Room("Budget").ClickAsync();
            await bob.LooksGoodAsync("an invitation");
            await bob.ClickAsync(answer);
        }
        await Expect(ann.Locator("#log")).ToContainTextAsync("bob declined the invitation");
        await bob.SayAsync("Thanks");
        await Expect(ann.Line("Thanks")).ToBeVisibleAsync();

        await Expect(bob.Locator("#naming")).ToBeHiddenAsync();
        var menu = ann.Locator("#members li", new() { HasText = "bob" }).Locator("details");
        await menu.Locator("summary").ClickAsync();
        await ann.LooksGoodAsync("the people in a room");
        await menu.GetByText("Make moderator").ClickAsync();
        await Expect(ann.Locator("#members")).ToContainTextAsync("moderator");
        await bob.ClickAsync("#more");
        await bob.FillAsync("#new-title", "Budget 2027");
        await bob.FillAsync("#new-topic", "What we may spend");
        await bob.PressAsync("#new-topic", "Enter");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("Budget 2027");
        await Expect(ann.Locator("#topic")).ToHaveTextAsync("What we may spend");
        await Expect(ann.Locator("#new-title")).ToHaveValueAsync("Budget 2027");
        await menu.Locator("summary").ClickAsync();
        await menu.GetByText("Remove").ClickAsync();
        await ann.LooksGoodAsync("a question");
        await ann.AgreeAsync();
        await Expect(bob.Locator("#room-notices")).ToContainTextAsync("Budget 2027");
        await Expect(bob.Room("Budget")).ToHaveCountAsync(0);

        await ann.ChooseAsync("lobby");
        await ann.ClickAsync("#more");
        await ann.Locator("#members button", new() { HasText = "bob" }).ClickAsync();
        await Expect(ann.Locator("#title")).ToHaveTextAsync("bob");
        await ann.SayAsync("Between us");
        await bob.ChooseAsync("ann");
        await Expect(bob.Line("Between us")).ToBeVisibleAsync();
        Console.WriteLine("a private room and a conversation are for those who are in them");
    }

    /// <summary>Finds an old message, which the page has not read yet, and goes there.</summary>
    private static async Task FindAsync(IPage ann)
    {
        await using var eve = new ClusterClient(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = "eve" });
        await eve.ConnectAsync();
        await eve.JoinAsync("archive");
        await eve.DoAsync("archive", "topic", text: "Old things");
        await eve.SayAsync("archive", "The needle is in this one");
        await Task.WhenAll(Enumerable.Range(1, 200).Select(i => eve.SayAsync("archive", $"Hay {i}")));
        await ann.JoinAsync("archive");
        await Expect(ann.Line("Hay 200")).ToBeInViewportAsync();
        await Expect(ann.Line("needle")).ToHaveCountAsync(0);
        await Expect(ann.Locator("#topic")).ToHaveTextAsync("Old things");
        await ann.FillAsync("#wanted", "nothing has this");
        await ann.PressAsync("#wanted", "Enter");
        await Expect(ann.Locator("#found-facts")).ToHaveTextAsync("Nothing was found.");
        await ann.FillAsync("#wanted", "NEEDLE");
        await ann.PressAsync("#wanted", "Enter");
        await Expect(ann.Locator("#found-facts")).ToHaveTextAsync("1 message");
        await ann.LooksGoodAsync("what was found");
        await ann.ClickAsync("#found button");
        await Expect(ann.Line("needle")).ToBeInViewportAsync();
        await Expect(ann.Line("needle")).ToBeFocusedAsync();
        await ann.ClickAsync("#log .newest");
        await Expect(ann.Line("Hay 200")).ToBeInViewportAsync();
        await ann.FillAsync("#wanted", "");
        Console.WriteLine("an old message is found");
        await CatchUpAsync(ann, eve);
    }

    private static async Task CatchUpAsync(IPage ann, ClusterClient eve)
    {
        var archive = ann.Room("archive");
        await ann.ChooseAsync("lobby");
        var first = await eve.SayAsync("archive", "First, @ann");
        await Task.WhenAll(Enumerable.Range(1, 60).Select(i => eve.SayAsync("archive", $"Straw {i}")));
        await eve.SayAsync("archive", "**Last**, @ann");
        await Expect(archive.Locator(".mentions")).ToHaveTextAsync("@2");
        await ann.ChooseAsync("archive");
        await Expect(ann.Line("First, @ann")).ToBeInViewportAsync();
        await Expect(archive.Locator(".mentions")).ToHaveTextAsync("@1");
        await ann.ClickAsync("#mentions");
        await Expect(ann.Locator("#found .text")).ToHaveTextAsync(["Last, @ann", "First, @ann", "Fine"]);
        await ann.Locator("#found button").First.ClickAsync();
        await Expect(ann.Line("Last, @ann")).ToBeFocusedAsync();
        await ann.LooksGoodAsync("the mentions");
        await eve.DeleteAsync("archive", first);
        await Expect(ann.Locator("#found .text")).ToHaveTextAsync(["Last, @ann", "Fine"]);
        await eve.SayAsync("archive", "Later, @ann");
        await Expect(ann.Locator("#found .text")).ToHaveTextAsync(["Later, @ann", "Last, @ann", "Fine"]);
        await ann.ClickAsync("#mentions");
        await Expect(archive.Locator(".mark")).ToBeVisibleAsync(); // She has skipped the straw.
        await ann.GetByText("Mark as read").ClickAsync();
        await Expect(archive.Locator(".mark")).ToBeHiddenAsync();
        Console.WriteLine("a room opens at its first unread message, and mentions are listed");
    }

    /// <summary>Whoever is invisible sees that himself, also when he comes back, and on another device.</summary>
    private static async Task HideAsync(IPage ann, IPage bob)
    {
        await Expect(bob.Locator("#topic")).ToHaveTextAsync("available", new() { Timeout = 15_000 }); // He looks at his conversation with her.
        await ann.ClickAsync("#own");
        await ann.LooksGoodAsync("one's own status");
        await ann.SelectOptionAsync("#status", "invisible");
        await Expect(ann.Locator("#own")).ToHaveTextAsync("Invisible");
        await Expect(bob.Locator("#topic")).ToContainTextAsync("last here");
        await ann.ReloadAsync();
        await Expect(ann.Locator("#own")).ToHaveTextAsync("Invisible", new() { Timeout = 2_000 });
        var phone = await ann.Context.Browser!.OpenChatAsync(1, "ann");
        await Expect(phone.Locator("#own")).ToHaveTextAsync("Invisible", new() { Timeout = 15_000 });
        await phone.ClickAsync("#own");
        await phone.SelectOptionAsync("#status", "busy");
        await Expect(ann.Locator("#own")).ToHaveTextAsync("Busy");
        await phone.Context.CloseAsync();
        Console.WriteLine("one's own status is as one said it");
    }

    /// <summary>Whatever people, rooms and texts are called, the page shows just that.</summary>
    private static async Task SpellAsync(IBrowser browser, IPage bob)
    {
        const string Name = "<img src=x onerror=bad=1>\u202e";
        const string Text = "<script>bad=1</script><img src=x onerror=bad=1>\u202e\u0007\u001b[31m";
        var eve = await browser.OpenChatAsync(0, Name);
        await eve.JoinAsync("<script>bad=1</script>");
        await bob.JoinAsync("<script>bad=1</script>");
        await eve.SayAsync(Text);
        await eve.ClickAsync("#more");
        await eve.FillAsync("#new-title", Name);
        await eve.FillAsync("#new-topic", Name);
        await eve.PressAsync("#new-topic", "Enter");
        await eve.ClickAsync("#own");
        await eve.FillAsync("#doing", Name);
        await eve.PressAsync("#doing", "Enter");
        await Expect(bob.Locator("#topic")).ToHaveTextAsync(Name);
        await Expect(bob.Locator("#title")).ToHaveTextAsync(Name);
        await bob.ClickAsync("#more");
        await Expect(bob.Locator("#members")).ToContainTextAsync($"– {Name}", new() { Timeout = 15_000 });
        await bob.DoAsync("bad=1", "Reply");
        await bob.ReplyAsync("What?");
        await bob.FillAsync("#wanted", "<script>");
        await bob.PressAsync("#wanted", "Enter");
        await Expect(bob.Locator("#found mark")).ToHaveTextAsync("<script>");
        Assert.Equal(Text, await bob.Locator("#log .text").First.EvaluateAsync<string>("text => text.textContent"));
        Assert.Equal("bdi", await bob.Locator("#log .author").First.EvaluateAsync<string>("who => who.localName")); // Its direction turns nothing else round.
        foreach (var page in new[] { eve, bob })
            Assert.Equal(
                "0 2 false", // index.html has two scripts.
                await page.EvaluateAsync<string>(
                    "() => [document.images.length, document.scripts.length, 'bad' in window].join(' ')"
                )
            );
        foreach (var page in new[] { eve, bob })
            await Expect(page.Locator("#log :is(img, script)")).ToHaveCountAsync(0);
        await bob.FillAsync("#wanted", "");
        await eve.Context.CloseAsync();
        Console.WriteLine("names and texts stay text");
    }

    /// <summary>Without ?user= one signs in, and comes back to where one wanted to go.</summary>
    private static async Task SignInAsync(IBrowser browser)
    {
        var page = await (await browser.NewContextAsync()).NewPageAsync();
        await page.GotoAsync($"{SampleNodes.UrlOf(1)}/");
        await page.ClickAsync("#switch");
        await page.FillAsync("#name", "Ève");
        await page.FillAsync("#password", "correct horse battery");
        await page.ClickAsync("#send");
        await Expect(page.Locator("#connection")).ToContainTextAsync("Ève", new() { Timeout = 15_000 });
        await page.JoinAsync("lobby");
        await Expect(page.Line("See you at ten")).ToBeVisibleAsync();
        Console.WriteLine("somebody signs in");
    }
}
