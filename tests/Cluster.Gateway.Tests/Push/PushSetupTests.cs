using System.Diagnostics;
using System.Net;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Shared;
using ActorCluster.WebPush;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests.Push;

public sealed class PushSetupTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("https://fcm.googleapis.com/fcm/send/a", true)]
    [InlineData("https://updates.push.services.mozilla.com/wpush/v2/a", true)]
    [InlineData("https://WEB.push.apple.com:443/a", true)]
    [InlineData("https://wns2-db5p.notify.windows.com/w/?token=a", true)]
    [InlineData("https://fcm.googleapis.com.example.invalid/a", false)]
    [InlineData("https://notpush.apple.com/a", false)]
    [InlineData("https://fcm.googleapis.com@example.invalid/a", false)]
    [InlineData("https://example.invalid/.push.apple.com", false)]
    [InlineData("https://fcm.googleapis.com:8443/a", false)]
    [InlineData("http://fcm.googleapis.com/a", false)]
    [InlineData("file:///fcm.googleapis.com", false)]
    public void By_default_only_the_browsers_services_are_allowed(string endpoint, bool isAllowed) =>
        Assert.Equal(isAllowed, new PushServices(Options.Create(new WebPushOptions())).Find(new(endpoint)) is not null);

    [Fact]
    public void Each_invalid_option_is_named() =>
        Assert.Equal(
            ["WebPush:Services has 'push.example.com'", "WebPush:Contact is 'admin@example.com'"],
            new WebPushOptions { Services = "push.example.com, https://*.example.com/", Contact = "admin@example.com" }
                .Validate()
                .Select(error => error.Split(';')[0])
        );

    [Theory]
    [InlineData(0, 0, 5)]
    [InlineData(3, 7, 40)]
    [InlineData(0, 120, 120)]
    [InlineData(5_000, -9, 3_600)]
    [InlineData(0, 1e9, 86_400)]
    public void The_pause_doubles_and_is_at_least_what_the_service_asks_for(
        int attempts,
        double asked,
        double seconds
    ) =>
        Assert.Equal(
            seconds,
            new PushOutcome(PushResult.Failed, "", TimeSpan.FromSeconds(asked)).PauseAfter(attempts).TotalSeconds
        );

    [Fact]
    public async Task Each_device_gets_one_push_for_a_burst_and_none_for_what_was_read_in_time()
    {
        await using var app = new PushApp { Settings = ["--Cluster:Inbox:NoticeDelay=00:00:08"] };
        await app.InitializeAsync();
        var (phone, laptop, reader) = (
            await app.SubscribeAsync("bob"),
            await app.SubscribeAsync("bob"),
            await app.SubscribeAsync("cy")
        );
        await app.Rooms.JoinAsync("lobby", "ann");
        await app.Rooms.JoinAsync("lobby", "bob");
        await app.Rooms.JoinAsync(RoomName.Direct("ann", "cy"), "cy");

        var first = await app.TellAsync("bob", "One");
        await Task.WhenAll(app.TellAsync("bob", "Two"), app.TellAsync("bob", "Three"));
        await app.Rooms.SayAsync("lobby", "ann", "This mentions nobody.");
        await app.Rooms.ReadUpToAsync(RoomName.Direct("ann", "cy"), "cy", await app.TellAsync("cy", "Seen"));
        await app.SettleAsync("bob");
        await app.SettleAsync("cy");

        var push = Assert.Single(phone.Received);
        Assert.Equal(
            ("\u0004ann", "direct", first, "ann"),
            ((string)push["room"]!, (string)push["kind"]!, (long)push["seq"]!, (string)push["title"]!)
        );
        Assert.Equal(2, (int)push["badge"]!);
        Assert.Equal(["One"], laptop.Texts);
        Assert.Equal(0, reader.Requests);
    }

    [Fact]
    public async Task Devices_and_waiting_pushes_outlast_a_rotation_of_the_secret_and_by_default_get_no_text()
    {
        await using var app = new PushApp { Settings = ["--WebPush:ShowsText=false"] };
        await app.InitializeAsync();
        var (key, device) = (await app.KeyAsync(), await app.SubscribeAsync("bob", status: 503));
        device.Header = ("Retry-After", "600");
        await app.TellAsync("bob", "Secret");
        await Eventually.IsAsync(
            "the pause is stored",
            async () => await app.CountAsync("ac_push", "attempts > 0") > 0,
            app.Logged
        );
        Assert.Contains("is retried for up to a day: status 503", app.Logged());

        await app.RestartAsync("--Cluster:Secret=the next secret,only for tests");
        Assert.Equal(key, await app.KeyAsync());
        await app.RestartAsync("--Cluster:Secret=the next secret");
        device.Status = 201;
        await app.RetryAsync("bob");
        await app.SettleAsync("bob");

        var push = Assert.Single(device.Received);
        Assert.Equal(("", ""), ((string?)push["title"], (string?)push["text"]));

        await app.RestartAsync("--Cluster:Secret=a mistyped secret");
        Assert.NotEqual(key, await app.KeyAsync());
        Assert.Contains("does not decrypt the key for pushes", app.Logged());
        await app.RestartAsync("--Cluster:Secret=the next secret");
        Assert.Equal(key, await app.KeyAsync());
    }

    [Fact]
    public Task Moderators_and_admins_get_one_push_for_the_new_reports_that_they_may_see() => PushReportsAsync([]);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Reports_are_also_pushed_on_PostgreSQL()
    {
        using var server = new PostgresServer();
        await PushReportsAsync(["--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={server.ConnectionString}"]);
    }

    private static async Task PushReportsAsync(string[] store)
    {
        await using var app = new PushApp
        {
            Settings = [.. store, "--Cluster:Inbox:Reports=true", "--Cluster:Inbox:NoticeDelay=00:00:08"],
        };
        await app.InitializeAsync();
        Dictionary<string, MockPushService.Device> devices = [];
        foreach (var user in (string[])["owner", "admin", "member", "reporter", "subject", "forbidden"])
        {
            devices[user] = await app.SubscribeAsync(user);
            if (user != "admin")
                await app.Rooms.JoinAsync("lobby", user);
            if (user is "reporter" or "subject" or "forbidden")
                await app.Rooms.DoAsync("lobby", "owner", RoomAct.Moderator, user);
        }
        app.MayNotRead["forbidden"] = true;

        // The two reports of the member count as one.
        var reports = app.Get<ActorCluster.Reports.IReports>();
        var said = await app.Rooms.SayAsync("lobby", "subject", "Cheap coins");
        await reports.ReportMessageAsync("lobby", "reporter", said.Seq, "Spam");
        foreach (var reason in (string[])["Spam", "Rude"])
            await reports.ReportUserAsync("lobby", "reporter", "subject", reason);

        await Eventually.IsAsync("the owner's push", () => devices["owner"].Requests > 0, app.Logged);
        await Task.WhenAll(devices.Keys.Select(app.SettleAsync));
        Assert.Equal(
            ["owner 2", "admin 2"],
            devices.SelectMany(device => device.Value.Received.Select(push => $"{device.Key} {push["reports"]}"))
        );
    }

    [Fact]
    public async Task A_table_that_cannot_be_used_is_logged_and_only_delays_the_pushes()
    {
        await using var app = new PushApp();
        await app.InitializeAsync();
        var device = await app.SubscribeAsync("bob");

        await app.RenameAsync("ac_push", "unusable");
        await app.TellAsync("bob", "Hello");
        await Eventually.IsAsync(
            "the failure is logged",
            () => app.Logged().Contains("Closed pages are not notified", StringComparison.Ordinal),
            app.Logged
        );
        await app.RenameAsync("unusable", "ac_push");
        await app.SettleAsync("bob");

        Assert.Equal(["Hello"], device.Texts);
    }

    [Fact]
    public async Task No_message_waits_for_its_notice_while_nobody_has_a_device()
    {
        await using var app = new PushApp { Settings = ["--Cluster:Inbox:NoticeDelay=00:10:00"] };
        await app.InitializeAsync();

        await app.TellAsync("bob", "Hello");
        await app.SettleAsync("bob");
        Assert.Equal(0, await app.CountAsync("ac_feed_progress"));

        await app.SubscribeAsync("bob");
        await app.TellAsync("bob", "Hello again");
        await Eventually.IsAsync(
            "the next message waits",
            async () => await app.CountAsync("ac_feed_progress") == 1,
            app.Logged
        );
    }

    [Fact]
    public async Task An_existing_cluster_needs_no_configured_secret()
    {
        await using var app = new PushApp { Settings = [TestApp.InExistingCluster, "--Cluster:Secret="] };
        await app.InitializeAsync();
        var device = await app.SubscribeAsync("bob");

        await app.TellAsync("bob", "Hello");
        await app.SettleAsync("bob");

        Assert.Equal(["Hello"], device.Texts);
    }

    [Fact]
    public async Task Without_services_it_is_off()
    {
        await using var app = new PushApp { Settings = ["--WebPush:Services="] };
        await app.InitializeAsync();

        Assert.Equal(HttpStatusCode.NotImplemented, (await app.CallAsync("bob", "GET")).Status);
        Assert.Equal(0, await app.CountAsync("ac_feed_cursor"));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task Of_a_thousand_devices_the_failing_tenth_keeps_no_other_waiting_for_a_minute()
    {
        using var server = new PostgresServer();
        await using var app = new PushApp
        {
            Settings = ["--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={server.ConnectionString}"],
        };
        await app.InitializeAsync();
        int[] failures = [410, 429, MockPushService.Device.Never];
        var devices = new MockPushService.Device[1_000];
        await app.Rooms.JoinAsync("all", "ann");
        await Parallel.ForAsync(
            0,
            devices.Length,
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (number, _) =>
            {
                await app.Rooms.JoinAsync("all", $"user{number}");
                await app.Rooms.SetNotifyAsync("all", $"user{number}", NotifyLevel.All);
                devices[number] = await app.SubscribeAsync(
                    $"user{number}",
                    number % 10 == 0 ? failures[number % 3] : 201
                );
            }
        );

        await app.Rooms.SayAsync("all", "ann", "Hello");
        var since = Stopwatch.StartNew();
        await Eventually.IsAsync(
            "all others are reached",
            () => devices.Count(device => device.Texts.SequenceEqual(["Hello"])) == 900,
            () => $"{devices.Sum(device => device.Received.Count)}",
            within: TimeSpan.FromMinutes(1)
        );

        output.WriteLine($"900 devices were reached {since.Elapsed.TotalSeconds - 1:0.0} s after the notice.");
        var kept = devices.Count(device => device.Status != 410);
        await Eventually.IsAsync(
            "the expired are dropped",
            async () => await app.CountAsync("ac_push_device") == kept,
            app.Logged
        );
        await Eventually.IsAsync(
            "the others wait",
            async () => await app.CountAsync("ac_push") == kept - 900,
            app.Logged
        );
    }
}
