using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Reports;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Chat;

public sealed class UnseenReportTests(ITestOutputHelper output)
{
    [Fact]
    public async Task An_old_report_that_no_moderator_can_see_is_a_condition_until_it_is_decided()
    {
        var clock = new LaterClock();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => (options.Inbox.Reports, options.Node.Clock) = (true, clock),
        };
        var node = (await net.StartInOrderAsync("one"))[0];
        var (reports, feature) = (node.Get<IReports>(), node.Get<ReportsFeature>());
        await node.Rooms.CreateAsync("club", "owner");
        await node.Rooms.JoinAsync("club", "ann");
        await node.Rooms.JoinAsync("club", "eve");
        await reports.ReportUserAsync("club", "ann", "eve", "Spam");
        var ofOwner = await reports.ReportUserAsync("club", "ann", "owner", "Rude");
        var direct = RoomName.Direct("ann", "eve");
        var ofDirect = await reports.ReportMessageAsync(
            direct,
            "ann",
            (await node.Rooms.SayAsync(direct, "eve", "Boo")).Seq,
            "Rude"
        );
        Assert.False(await feature.Store.HasUnmoderatedAsync(TimeSpan.FromHours(1)));

        clock.Ahead = TimeSpan.FromMinutes(61);
        await TestCluster.UntilAsync("it opens", () =>
            feature.Warnings.Any(warning => warning?.Code == "reports-unseen")
        );
        await reports.DecideAsync(ofOwner, new());
        Assert.True(await feature.Store.HasUnmoderatedAsync(TimeSpan.FromHours(1)));
        await reports.DecideAsync(ofDirect, new());
        clock.Ahead += TimeSpan.FromMinutes(1);

        await TestCluster.UntilAsync("it closes", () => feature.Warnings.All(warning => warning is null));
    }

    private sealed class LaterClock : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;
    }
}
