using System.IO.Compression;
using System.Net;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Users;

namespace ActorCluster.Gateway.Tests.Push;

public sealed class PushTests(PushApp app) : IClassFixture<PushApp>
{
    [Fact]
    public async Task A_push_that_has_waited_is_sent_only_if_its_user_still_wants_it_and_may_have_it()
    {
        Dictionary<string, Func<string, string, long, MockPushService.Device, Task>> changes = new()
        {
            ["unchanged"] = (_, _, _, _) => Task.CompletedTask,
            ["read"] = (user, room, seq, _) => app.Rooms.ReadUpToAsync(room, user, seq),
            ["muted"] = (user, room, _, _) => app.Rooms.MuteAsync(room, user, DateTimeOffset.UtcNow.AddHours(1)),
            ["silenced"] = (user, room, _, _) => app.Rooms.SetNotifyAsync(room, user, NotifyLevel.None),
            ["deleted"] = (_, room, seq, _) => app.Rooms.DeleteAsync(room, "ann", seq),
            ["blocking"] = (user, _, _, _) => app.Rooms.BlockAsync(user, "ann"),
            ["undisturbed"] = (user, _, _, _) => app.Get<IPresence>().SetAsync(user, Availability.DoNotDisturb),
            ["forbidden"] = (user, _, _, _) => Task.FromResult(app.MayNotRead[user] = true),
            ["signed-out"] = (user, _, _, _) => Task.FromResult(app.SignedOut[user] = true),
            ["unsubscribed"] = (user, _, _, device) => app.CallAsync(user, "DELETE", device.Json),
            ["replaced"] = (_, _, _, device) => app.CallAsync("next-user", "PUT", device.Json),
            ["erased"] = (user, _, _, _) => EraseAsync(user),
        };

        var reached = await Task.WhenAll(
            changes.Select(async change =>
            {
                var user = change.Key;
                var device = await app.SubscribeAsync(user, status: 429);
                device.Header = ("Retry-After", "600");
                var seq = await app.TellAsync(user, "Secret");
                await Eventually.IsAsync("the first attempt", () => device.Requests == 1, app.Logged);
                await change.Value(user, RoomName.Direct("ann", user), seq, device);
                device.Status = 201;
                if (user != "erased")
                    await app.RetryAsync(user);
                await app.SettleAsync(user);
                return device.Texts.Select(text => $"{user}: {text}");
            })
        );

        Assert.Equal(["unchanged: Secret"], reached.SelectMany(texts => texts));
        Assert.Equal(
            0,
            await app.CountAsync("ac_push_device", "user_name IN ('signed-out', 'unsubscribed', 'replaced', 'erased')")
        );

        async Task EraseAsync(string user)
        {
            await app.Get<IUserData>().EraseAsync(user);
            await Eventually.IsAsync("the erasure", async () => await app.CountAsync("ac_erased") == 1, app.Logged);
        }
    }

    [Fact]
    public async Task An_expired_device_is_forgotten_and_a_redirect_is_not_followed()
    {
        var (expired, moved, bystander) = (
            await app.SubscribeAsync("dee", 410),
            await app.SubscribeAsync("dee", 307),
            await app.SubscribeAsync("eve")
        );
        moved.Header = ("Location", bystander.Endpoint);

        await app.TellAsync("dee", "Hello");
        await app.SettleAsync("dee");

        Assert.Equal((1, 1, 0), (expired.Requests, moved.Requests, bystander.Requests));
        Assert.Equal(1, await app.CountAsync("ac_push_device", "user_name = 'dee'"));
    }

    [Fact]
    public async Task A_browser_whose_cookie_ends_when_it_is_closed_gets_no_text()
    {
        var device = await app.SubscribeAsync("visitor");

        await app.TellAsync("visitor", "Private");
        await app.SettleAsync("visitor");

        Assert.Equal([""], device.Texts);
    }

    [Fact]
    public async Task The_longest_texts_fit_a_push()
    {
        var (author, emoji) = (
            string.Concat(Enumerable.Repeat("😀", 64)),
            string.Concat(Enumerable.Repeat("🦊", 1_000))
        );
        var device = await app.SubscribeAsync("fay");

        await app.TellAsync("fay", emoji, author);
        await app.SettleAsync("fay");

        Assert.Matches("^(🦊){50,200}…$", Assert.Single(device.Texts));
    }

    [Theory]
    [InlineData("http://127.0.0.1:", "http://localhost:", "not in WebPush:Services")]
    [InlineData("http://127.0.0.1:", "https://127.0.0.1:", "not in WebPush:Services")]
    [InlineData("http://127.0.0.1:", "http://user@127.0.0.1:", "not in WebPush:Services")]
    [InlineData("http://127.0.0.1:", "", "endpoint must be a URL")]
    [InlineData("\"p256dh\":\"B", "\"p256dh\":\"A", "keys must have")]
    [InlineData("\"auth\":\"", "\"auth\":\"AAAA", "keys must have")]
    [InlineData("\"keys\":", "\"keys\":7,\"other\":", "must be a browser")]
    [InlineData("}}", "", "must be a browser")]
    public async Task An_invalid_subscription_is_rejected_with_its_cause(string part, string replacement, string cause)
    {
        var (status, body) = await app.CallAsync(
            "gus",
            "PUT",
            app.Service.NewDevice("").Json.Replace(part, replacement)
        );

        Assert.InRange((int)status, 400, 403);
        Assert.Contains(cause, body);
        Assert.Equal(0, await app.CountAsync("ac_push_device", "user_name = 'gus'"));
    }

    [Fact]
    public async Task A_key_that_is_not_on_the_curve_is_rejected()
    {
        var subscription = JsonNode.Parse(app.Service.NewDevice("").Json)!;
        subscription["keys"]!["p256dh"] = Convert.ToBase64String([4, .. Enumerable.Repeat((byte)7, 64)]);

        Assert.Equal(HttpStatusCode.BadRequest, (await app.CallAsync("gus", "PUT", $"{subscription}")).Status);
    }

    [Fact]
    public async Task A_user_has_twenty_devices_which_can_still_renew_and_which_the_export_names()
    {
        var first = await app.SubscribeAsync("hal");
        List<(HttpStatusCode Status, string Body)> replies = [];
        for (var count = 1; count < 100; count++)
            replies.Add(await app.CallAsync("hal", "PUT", app.Service.NewDevice("").Json));

        Assert.Equal(
            80,
            replies.Count(reply => reply.Status == HttpStatusCode.Forbidden && reply.Body.Contains("20 devices"))
        );
        Assert.Equal(HttpStatusCode.NoContent, (await app.CallAsync("hal", "PUT", first.Json)).Status);
        await app.CallAsync("other", "DELETE", first.Json);
        using var export = new MemoryStream();
        await app.Get<IUserData>().ExportAsync("hal", export);
        var profile = JsonNode.Parse(new ZipArchive(export).GetEntry("profile.json")!.Open())!;
        Assert.Equal(
            Enumerable.Repeat(app.Service.Url, 20),
            profile["pushServices"]!.AsArray().Select(service => (string?)service)
        );
    }
}
