using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Rooms;

public sealed class KeptHistoryTests(ITestOutputHelper output)
{
    [Fact]
    public async Task By_default_a_message_with_its_file_and_pin_is_there_after_ten_years()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.Rooms.JoinAsync("lobby", "eve");
        var file = await ann.Rooms.UploadAsync("lobby", "eve", "plan.txt", "the plan"u8.ToArray());
        var message = await ann.Rooms.SendAsync("lobby", "eve", new("old") { Files = [file] });
        await ann.Rooms.PinMessageAsync("lobby", "eve", message.Seq);

        Age(ann, days: 3_653);

        Assert.Equal(["old"], await TextsAsync(ann));
        Assert.Equal("old", Assert.Single(await ann.Rooms.PinnedMessagesAsync("lobby")).Text);
        Assert.Equal("the plan"u8.ToArray(), await ann.Rooms.DownloadAsync("lobby", file.Id));
    }

    [Fact]
    public async Task A_shorter_retention_is_a_condition_and_applies_only_when_all_nodes_have_it()
    {
        var shortOn = "bob";
        await using var net = new TestNet(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.3) },
            Settings = (name, options) =>
                options.Retention.JournalAge = TimeSpan.FromDays(shortOn.Contains(name) ? 30 : 0),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.Rooms.JoinAsync("lobby", "eve");
        await ann.Rooms.SayAsync("lobby", "eve", "old");
        Age(ann, days: 31);
        await ann.Rooms.SayAsync("lobby", "eve", "new");

        var bob = net.Start("bob");
        await TestCluster.ServeAsync(ann, bob);
        Assert.Equal(["old", "new"], await TextsAsync(bob));
        await ann.ShowsAsync("conditions", "code", "retention-differs");

        await ann.StopAsync();
        await bob.ServesWithAsync();
        Assert.Equal(["old", "new"], await TextsAsync(bob));

        shortOn = "ann bob";
        await TestCluster.ServeAsync(net.Start("ann"), bob);
        await TestCluster.UntilAsync<IEnumerable<string>>(
            "the old one has expired",
            () => TextsAsync(bob),
            texts => texts.SequenceEqual(["new"])
        );
    }

    [Fact]
    public async Task A_51st_pin_is_rejected_unless_a_pinned_message_has_expired()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => options.Retention.JournalAge = TimeSpan.FromDays(30),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.Rooms.JoinAsync("lobby", "eve");
        var oldest = await ann.Rooms.SayAsync("lobby", "eve", "oldest");
        await ann.Rooms.PinMessageAsync("lobby", "eve", oldest.Seq);
        for (var i = 1; i < 50; i++)
            Assert.Equal(RoomRefusal.None, await PinNewAsync());

        Assert.Equal("TooManyPins", $"{await PinNewAsync()}");
        Assert.Equal("oldest", (await ann.Rooms.PinnedMessagesAsync("lobby"))[^1].Text);

        Age(ann, days: 31, upTo: oldest.Seq);
        Assert.Equal(RoomRefusal.None, await PinNewAsync());
        Assert.Equal("TooManyPins", $"{await PinNewAsync()}");
        Assert.Equal(50, (await ann.Rooms.PinnedMessagesAsync("lobby")).Count);

        async Task<RoomRefusal> PinNewAsync()
        {
            var message = await ann.Rooms.SayAsync("lobby", "eve", "newer");
            return (await ann.Rooms.PinMessageAsync("lobby", "eve", message.Seq)).Refusal;
        }
    }

    private static void Age(TestNode node, int days, long upTo = long.MaxValue)
    {
        using var store = new TestStore(node.Node.Store);
        store.Execute(
            $"UPDATE ac_journal SET created = created - {days * TimeSpan.TicksPerDay} WHERE sequence_number <= {upTo}"
        );
    }

    private static async Task<IEnumerable<string>> TextsAsync(TestNode node) =>
        (await TestNet.AnswerAsync(() => node.Rooms.MessagesAsync("lobby"))).Select(entry => entry.Text);
}
