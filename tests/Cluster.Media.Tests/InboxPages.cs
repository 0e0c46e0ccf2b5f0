using ActorCluster.Client;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>The outbox, the list of rooms, notifications and calls, in Chromium against a real node.</summary>
internal static class InboxPages
{
    /// <summary>
    /// From its first message on, the page hears nothing. That message is lost before the send, leaves only as the page
    /// closes, or is committed.
    /// </summary>
    private const string Interrupt = """
        moment => {
          const { send } = WebSocket.prototype;
          WebSocket.prototype.send = function (frame) {
            if (!frame.includes('"say"')) return send.call(this, frame);
            this.onmessage = null;
            if (moment === 'reply') send.call(this, frame);
            window.lastAct = () => moment === 'commit' && send.call(this, frame);
          };
        }
        """;

    private const string Embed = """
        async () => {
          await Promise.all([import('/actor-cluster-room.js'), import('/actor-cluster-room-list.js')]);
          document.body.innerHTML = `<main>
            <actor-cluster-room-list for="chat" user="agent"></actor-cluster-room-list>
            <actor-cluster-room id="chat" user="agent"></actor-cluster-room></main>`;
          document.querySelector('main').style = 'grid-template-columns: repeat(auto-fit, minmax(20em, 1fr)); padding: 1em';
        }
        """;

    public static async Task<int> RunAsync()
    {
        await using var nodes = new SampleNodes(
            1,
            withMedia: false,
            "--Cluster:Inbox:Receipts=true",
            "--Cluster:Inbox:ClientsDeleteRooms=true",
            "--Cluster:Inbox:Reports=false" // With reports, the list would soon skip the deleted message.
        );
        return await nodes.BrowseAsync(Meeting.Arguments, UseAsync);
    }

    private static async Task UseAsync(IBrowser browser)
    {
        await using var eve = new ClusterClient(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = "eve" });
        await eve.ConnectAsync();
        await ClosePagesAsync(browser, eve);
        await BreakLoadingAsync(browser);
        await EmbedAsync(browser, eve);
        await NotifyAndRingAsync(browser, eve);
    }

    private static async Task ClosePagesAsync(IBrowser browser, ClusterClient eve)
    {
        var page = await browser.OpenChatAsync(0, "dan");
        await page.LooksGoodAsync("the first screen");
        await page.JoinAsync("outbox");
        await eve.JoinAsync("outbox");
        var (context, address) = (page.Context, page.Url);
        List<string> sent = [];
        foreach (var tabs in (int[])[1, 2])
        {
            foreach (var moment in (string[])["send", "commit", "reply"])
            {
                var other = tabs == 2 ? await OpenAsync() : null;
                string[] texts = [$"{tabs} {moment}", $"{tabs} {moment}", "last"];
                await page.EvaluateAsync(Interrupt, moment);
                foreach (var text in texts)
                    await page.SayAsync(text);
                await CallSteps.UntilAsync("the moment has come", StoredAsync, stored =>
                    stored.Count == sent.Count + (moment == "reply" ? 1 : 0)
                );
                await page.EvaluateAsync("() => lastAct()");
                await page.CloseAsync();
                page = other ?? await OpenAsync();
                await page.SayAsync("after");
                sent.AddRange([.. texts, "after"]);
                await Expect(page.Locator("[part=message] .text")).ToHaveTextAsync(sent, new() { Timeout = 20_000 });
                await Expect(page.Locator("[part=pending]")).ToHaveCountAsync(0);
                Assert.Equal(sent, await StoredAsync());
            }
        }

        await context.CloseAsync();
        Console.WriteLine($"{sent.Count} messages of closed pages have arrived once and in order");

        async Task<List<string>> StoredAsync() =>
            [
                .. (await eve.HistoryAsync("outbox", 0, 100))
                    .Items.Select(item => item.Text)
                    .Where(text => !string.IsNullOrEmpty(text)),
            ];

        async Task<IPage> OpenAsync()
        {
            var tab = await context.NewPageAsync();
            await tab.GotoAsync(address);
            await tab.ReadsAsync("#log", "made the room");
            return tab;
        }
    }

    private static async Task BreakLoadingAsync(IBrowser browser)
    {
        var page = await browser.NewPageAsync();
        await page.RouteAsync("**/store/signal.js", route => route.AbortAsync());
        await page.GotoAsync($"{SampleNodes.UrlOf(0)}/?user=dan");
        await page.ReadsAsync("#notice", "could not be loaded");
        await page.CloseAsync();
    }

    private static async Task EmbedAsync(IBrowser browser, ClusterClient eve)
    {
        var page = await browser.NewPageAsync();
        await page.GotoAsync($"{SampleNodes.UrlOf(0)}/sign-in.html");
        await page.WaitForSelectorAsync("#name");
        await page.EvaluateAsync(Embed);
        await Expect(page.Locator("[part=empty]")).ToBeVisibleAsync();
        var ticket = RoomAddress.Private("ticket-7");
        await eve.Inbox.CreateWithHistoryAsync(ticket, "Broken lamp");
        await eve.SayAsync(ticket, "It flickers");
        await eve.DoAsync(ticket, "invite", "agent");
        var direct = await eve.SayAsync(RoomAddress.Direct("agent"), "<b>Hello</b>");
        await page.ReadsAsync("[part=rooms]", "1eve: <b>Hello</b>");
        await page.ClickAsync("[part~=room]:has-text('Broken lamp')");
        await page.ReadsAsync("[part=messages]", "It flickers");
        await page.SayAsync("A new one is on its way");
        await page.ReadsAsync("[part~=selected]", "You: A new one");
        await eve.MarkReadAsync(ticket, await eve.SayAsync(ticket, "Thanks"));
        await page.ReadsAsync("[part=receipt]", "Seen by eve");
        await page.GetByLabel("Mute", new() { Exact = true }).SelectOptionAsync("1");
        await page.ReadsAsync("[part~=selected]", "Muted");
        await page.LooksGoodAsync("an inbox");
        await page.ClickAsync("[part=emoji]");
        await page.LooksGoodAsync("the emoji");
        await page.Keyboard.PressAsync("Escape");
        await eve.DeleteAsync(RoomAddress.Direct("agent"), direct);
        await eve.Inbox.DeleteRoomAsync(ticket);
        await Expect(page.Locator("[part=preview]")).ToHaveTextAsync([""]);
        await Expect(page.Locator("[part=message]")).ToHaveCountAsync(0);
        await page.CloseAsync();
        Console.WriteLine("the list follows invitations, messages, mutes and deletions");
    }

    private static async Task NotifyOfAnEditAsync(IPage fay, ClusterClient eve)
    {
        await fay.JoinAsync("news");
        await eve.JoinAsync("news");
        var message = await eve.SayAsync("news", "Lunch?");
        await Expect(fay.Line("Lunch?")).ToBeVisibleAsync();
        await eve.EditAsync("news", message, "Lunch, @fay?");
        await fay.WaitForFunctionAsync("() => shown.at(-1).text === 'eve in news: Lunch, @fay?'");
        await eve.DeleteAsync("news", message);
        await fay.WaitForFunctionAsync("() => shown.at(-1).isClosed");
        Console.WriteLine("a mention that an edit adds notifies, until its message is deleted");
    }

    private static async Task NotifyAndRingAsync(IBrowser browser, ClusterClient eve)
    {
        var fay = await browser.OpenChatAsync(0, "fay");
        await fay.JoinAsync("outbox");
        await fay.EvaluateAsync(
            """
            () => {
              document.hasFocus = () => false;
              window.shown = [];
              window.Notification = class {
                static permission = 'granted';
                constructor(title, { body }) { shown.push(Object.assign(this, { text: `${title}: ${body}`, close() { this.isClosed = true; } })); }
              };
            }
            """
        );
        await fay.ClickAsync("#more");
        await fay.GetByLabel("Notifications").SelectOptionAsync("none");
        await fay.ReadsAsync("[part=rooms]", "Silent");
        await eve.SayAsync("outbox", "@fay muted");
        await eve.SayAsync(RoomAddress.Direct("fay"), "First words");
        await fay.WaitForFunctionAsync("() => shown.length > 0");
        Assert.Equal("eve: First words", await fay.EvaluateAsync<string>("shown.map(({ text }) => text).join()"));
        await fay.EvaluateAsync("() => shown[0].onclick()");
        await Expect(fay.Line("First words")).ToBeFocusedAsync();
        await NotifyOfAnEditAsync(fay, eve);

        var gil = await browser.OpenChatAsync(0, "gil");
        await gil.FillAsync("#room-name", "fay");
        await gil.ClickAsync("#ways [value=direct]");
        var call = await gil.RunAndWaitForPopupAsync(() => gil.ClickAsync("#call"));
        await fay.ReadsAsync("#ringing", "gil is calling.");
        await call.ReadsAsync("#preview-title", "gil");
        await fay.LooksGoodAsync("a ringing call");
        await fay.ClickAsync("#ringing :text('Decline')");
        await call.ReadsAsync("#notice", "fay has declined the call.");
        await call.CloseAsync();
        call = await gil.RunAndWaitForPopupAsync(() => gil.ClickAsync("#call"));
        await fay.ReadsAsync("#ringing", "gil is calling.");
        await call.ReadsAsync("#preview-title", "gil");
        await call.CloseAsync();
        await Expect(fay.Locator("#ringing")).ToBeEmptyAsync();
        call = await gil.RunAndWaitForPopupAsync(() => gil.ClickAsync("#call"));
        await fay.ReadsAsync("#ringing", "gil is calling.");
        await fay.ReloadAsync();
        await fay.ReadsAsync("#ringing", "gil is calling.");
        await call.GetByRole(AriaRole.Link, new() { Name = "Chat" }).ClickAsync();
        await call.WaitForSelectorAsync("#room-name");
        await Expect(fay.Locator("#ringing")).ToBeEmptyAsync();
        await gil.Context.CloseAsync();
        Console.WriteLine("a first message notifies, and a call rings until it is declined or given up");
        await LargeMeeting.RunAsync(browser, fay);
        await fay.Context.CloseAsync();
    }
}
