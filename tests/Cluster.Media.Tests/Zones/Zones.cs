using System.Diagnostics;
using System.Text.Json.Nodes;
using static ActorCluster.Media.Tests.CallSteps;
using static ActorCluster.Media.Tests.Offices;

namespace ActorCluster.Media.Tests;

/// <summary>
/// One conference at a head office and a branch. Prints a line for each thing that was seen, and at last the figures as
/// JSON.
/// </summary>
internal sealed class Zones(Offices offices)
{
    private static readonly TimeSpan s_measured = TimeSpan.FromSeconds(8);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly JsonObject _figures = new() { ["scenario"] = "zones" };

    private Callers AtHead => offices.People[Head];

    private Callers AtBranch => offices.People[Branch];

    /// <summary>
    /// With <c>--no-relays</c> it only measures the link, for comparison. <c>--short</c> has no measurement and no
    /// failure.
    /// </summary>
    public static Task<int> RunAsync(string option) =>
        Offices.RunAsync(hasRelays: option != "--no-relays", async offices =>
        {
            var zones = new Zones(offices);
            await zones.AtHead.JoinAsync("ann", "audio", "camera");
            if (option != "--short")
                await zones.MeasureLinkAsync(hasRelays: option != "--no-relays");
            if (option != "--no-relays")
                await zones.MeetAsync();
            if (option == "")
                await zones.FailAsync();
            Console.WriteLine(zones._figures.ToJsonString());
        });

    private async Task MeasureLinkAsync(bool hasRelays)
    {
        var viewers = Enumerable.Range(1, 6).Select(i => $"viewer{i}").ToList();
        await WatchAsync(viewers[..1]);
        await Task.Delay(s_measured); // The sender finds out what its connection carries.
        var one = await MeasureAsync();
        await WatchAsync(viewers[1..]);
        if (hasRelays)
            await Task.WhenAll(viewers.Select(viewer => AtBranch.UsesAsync(viewer, Branch)));
        await Task.WhenAll(viewers.Select(viewer => AtBranch.GetsAsync(viewer, "ann camera")));
        await Task.Delay(s_measured); // The first viewer closes the connection to the head office.
        var six = await MeasureAsync();

        // A busy machine lowers the sender's rate, which must not count in our favour.
        var ratio = Math.Max(six.Link / one.Link, six.Link / six.Sent / (one.Link / one.Sent));
        _figures["linkRatio"] = Math.Round(ratio, 2);
        Seen(
            $"the link carries {one.Link:0} kbit/s for one viewer and {six.Link:0} for six; the sender sent {one.Sent:0} and {six.Sent:0}"
        );
        Assert.True(!hasRelays || ratio <= 1.3, $"Six viewers cost {ratio:0.00} times one.");
        foreach (var viewer in viewers)
            await AtBranch.LeaveAsync(viewer);

        async Task WatchAsync(List<string> users)
        {
            foreach (var user in users)
                await AtBranch.JoinAsync(user);
            await Task.WhenAll(users.Select(user => AtBranch.GetsAsync(user, "ann camera")));
        }

        async Task<(double Link, double Sent)> MeasureAsync()
        {
            var (sent, link, watch) = (await AtHead.SentBytesAsync(), LinkBytes, Stopwatch.StartNew());
            await Task.Delay(s_measured);
            var kbitPerByte = 8 / 1_000.0 / watch.Elapsed.TotalSeconds;
            return ((LinkBytes - link) * kbitPerByte, (await AtHead.SentBytesAsync() - sent) * kbitPerByte);
        }
    }

    private async Task MeetAsync()
    {
        await AtBranch.JoinAsync("eve");
        await AtBranch.JoinAsync("kim");
        await Task.WhenAll(AtBranch.UsesAsync("eve", Branch), AtBranch.UsesAsync("kim", Branch));
        await Task.WhenAll(AtBranch.GetsAsync("kim", "ann camera"), AtBranch.GetsAsync("kim", "ann audio"));
        await UntilAsync("two relays", () => offices.MetricAsync(Branch, "media_relays"), relays => relays == 2);
        Seen("the branch sees and hears the head office through its own server");

        await AtHead.DoAsync("ann", "mute");
        await UntilAsync("the voice stops", () => StandsStillAsync(AtBranch, "kim", "ann audio"));
        await AtHead.DoAsync("ann", "unmute");
        await AtBranch.GetsAsync("kim", "ann audio");
        Seen("a mute holds across servers");

        foreach (var width in (int[])[200, 640])
        {
            foreach (var user in (string[])["eve", "kim"])
                await AtBranch.ResizeAsync(user, "ann camera", width);
            await UntilAsync(
                $"a picture for {width} px",
                () => AtBranch.WidthAsync("kim", "ann camera"),
                got => got < 240 == width < 240
            );
            await UntilAsync(
                $"the sizes for {width} px",
                () => offices.ForwardersAsync(Head),
                count => count == (width < 240 ? 2 : 4)
            );
        }
        Seen("small tiles get the small picture, and the large one stays off the link");

        await AtBranch.SendAsync("eve", "screen");
        await AtHead.GetsAsync("ann", "eve screen");
        Seen("the head office sees the branch's screen");

        // Janus gives the second the media section that the first has left.
        foreach (var user in (string[])["first", "second"])
        {
            await AtHead.JoinAsync(user, "audio", "screen");
            await Task.WhenAll(AtBranch.GetsAsync("kim", $"{user} screen"), AtBranch.GetsAsync("kim", $"{user} audio"));
            await AtHead.DoAsync("ann", "remove", user);
            await UntilAsync(
                "the relays end",
                () => offices.MetricAsync(Branch, "media_relays"),
                relays => relays == 2
            );
        }
        Seen("the relays of a removed sender end, and the next sender is seen");
    }

    private async Task FailAsync()
    {
        await AtHead.JoinAsync("bob");
        await KillAsync(Branch, "branch", stays: (AtHead, "bob", "ann camera"));
        await KillAsync(Head, "head", stays: (AtBranch, "kim", "eve screen"));

        await offices.ChangeAsync(Branch, $"iptables -A INPUT -p udp --dport {FirstRelayPort}:{LastRelayPort} -j DROP");
        await UntilAsync(
            "all use one server",
            async () => (Kim: await AtBranch.NodeOfAsync("kim"), Ann: await AtHead.NodeOfAsync("ann")),
            nodes => nodes.Kim == nodes.Ann
        );
        var gaps = await GapsAsync();
        _figures["cutBackSeconds"] = Math.Round(gaps.Max(), 1);
        Seen($"a firewall blocks the relays; all use one server, after {gaps.Max():0.0} s without video");

        await LoseFeedbackAsync();
    }

    private async Task KillAsync(int office, string name, (Callers At, string User, string Stream) stays)
    {
        await SpreadAsync();
        var (before, node) = (
            await stays.At.ConnectionOfAsync(stays.User, stays.Stream),
            await stays.At.NodeOfAsync(stays.User)
        );
        Assert.True(before >= 0);
        offices.Nodes.KillJanus(office);
        await Task.Delay(TimeSpan.FromSeconds(1));
        var kept = stays.At == AtHead ? 0 : 1;
        var gaps = await GapsAsync();
        _figures[$"{name}KilledBackSeconds"] = Math.Round(gaps.Max(), 1);
        _figures[$"{name}KilledOthersGapSeconds"] = Math.Round(gaps[kept], 1);
        Seen(
            $"the {name}'s media server was killed; everybody is back after {gaps.Max():0.0} s; the longest gap on the other was {gaps[kept]:0.0} s"
        );
        Assert.Equal(
            (before, node),
            (await stays.At.ConnectionOfAsync(stays.User, stays.Stream), await stays.At.NodeOfAsync(stays.User))
        );
        await SpreadAsync();
    }

    /// <summary>Waits until each office uses its own server and is at rest.</summary>
    private async Task SpreadAsync()
    {
        await Task.WhenAll(
            AtHead.UsesAsync("ann", Head),
            AtHead.UsesAsync("bob", Head),
            AtBranch.UsesAsync("eve", Branch),
            AtBranch.UsesAsync("kim", Branch)
        );
        await Task.Delay(TimeSpan.FromSeconds(4));
        await GapsAsync();
    }

    /// <summary>
    /// Once all pictures move: the longest gaps within the head office, within the branch, and across the link both
    /// ways.
    /// </summary>
    private Task<double[]> GapsAsync() =>
        Task.WhenAll(
            new[]
            {
                (AtHead, "bob", "ann camera"),
                (AtBranch, "kim", "eve screen"),
                (AtHead, "bob", "eve screen"),
                (AtBranch, "kim", "ann camera"),
            }.Select(async pair =>
            {
                var (at, user, stream) = pair;
                await at.GetsAsync(user, stream, more: 10);
                return await at.GapAsync(user, stream);
            })
        );

    /// <summary>
    /// Drops the RTCP to the sender's present ports, and lets STUN pass, so that its connection counts as connected.
    /// </summary>
    private async Task LoseFeedbackAsync()
    {
        foreach (var port in await AtHead.SendingPortsAsync())
            await offices.ChangeAsync(
                Head,
                $"iptables -A INPUT -p udp --dport {port} -m u32 --u32 0>>22&0x3C@8>>30=2 -j DROP"
            );
        var watch = Stopwatch.StartNew();
        await AtHead.JoinAsync("late");
        await AtHead.GetsAsync("late", "ann camera");
        Seen(
            $"a firewall keeps the requests for key frames from a sender; a newcomer sees it after {watch.Elapsed.TotalSeconds:0.0} s"
        );
    }

    private static async Task<bool> StandsStillAsync(Callers at, string user, string stream)
    {
        var before = await at.CountAsync(user, stream);
        await Task.Delay(TimeSpan.FromMilliseconds(500));
        return await at.CountAsync(user, stream) == before;
    }

    private void Seen(string what) => Console.WriteLine($"{_watch.Elapsed.TotalSeconds:0.0} s: {what}");
}
