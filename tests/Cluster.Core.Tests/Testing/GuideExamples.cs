using ActorCluster.ChatRooms;
using ActorCluster.Leases;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Coordination;
using Akka.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Testing;

/// <summary>The first three stand in docs/testing.md.</summary>
public sealed class GuideExamples(ITestOutputHelper output)
{
    [Fact]
    public async Task A_message_is_posted_once_although_its_node_crashes()
    {
        await using var cluster = new TestCluster(output);
        var nodes = await cluster.StartInOrderAsync("ann", "bob");
        var order = Guid.NewGuid();
        var room = RoomName.Direct("clerk", "customer");
        var first = await nodes[0].Rooms.SayAsync(room, "clerk", "On its way.", once: order);

        await nodes[0].CrashAsync();
        await nodes[1].ServesWithAsync();

        Assert.Equal(first, await nodes[1].Rooms.SayAsync(room, "clerk", "On its way.", once: order));
    }

    [Fact]
    public async Task The_referee_survives_a_partition_and_the_other_node_rejoins()
    {
        await using var cluster = new TestCluster(output)
        {
            Settings = (_, options) => options.Downing = new() { Strategy = "keep-referee", Referee = "bob" },
        };
        var nodes = await cluster.StartInOrderAsync("ann", "bob");

        await nodes[0].CutAsync(nodes[1]);
        await TestCluster.UntilAsync("ann restarts", () => nodes[0].Lives, lives => lives == 2);
        await nodes[0].HealAsync();

        await TestCluster.ServeAsync(nodes);
        Assert.Equal(1, nodes[1].Lives);
    }

    [Fact]
    public async Task A_node_that_was_frozen_knows_that_its_lease_is_gone()
    {
        await using var cluster = new TestCluster(output);
        var nodes = await cluster.StartInOrderAsync("ann", "bob");
        var ann = LeaseProvider.Get(nodes[0].System).GetLease("billing", StoreLease.ConfigPath, "ann");
        var bob = LeaseProvider.Get(nodes[1].System).GetLease("billing", StoreLease.ConfigPath, "bob");
        Assert.True(await ann.Acquire());

        await nodes[0].FreezeAsync();
        await TestCluster.UntilAsync("bob gets the lease", () => bob.Acquire(), got => got);
        await nodes[0].ThawAsync();

        Assert.False(ann.CheckLease());
    }

    [Fact]
    public void The_guide_shows_what_runs()
    {
        var code = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Testing", "GuideExamples.cs"))
            .Replace("\n    ", "\n", StringComparison.Ordinal);
        var shown = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "testing.md"))
            .Split("```")
            .Where(block => block.StartsWith("csharp\n[Fact]", StringComparison.Ordinal))
            .ToList();
        Assert.Equal(3, shown.Count);
        Assert.All(shown, block => Assert.Contains(block["csharp".Length..], code, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Actors_stand_still_while_frozen_and_rooms_refuse_without_the_store()
    {
        await using var cluster = new TestCluster(output)
        {
            With = akka =>
                akka.AddHocon($"akka.cluster.singleton.use-lease = {StoreLease.ConfigPath}", HoconAddMode.Prepend)
                    .WithSingleton<Echo>("echo", Props.Create<Echo>()),
        };
        var ann = (await cluster.StartInOrderAsync("ann"))[0];
        await ann.Rooms.JoinAsync("raku", "eve");
        var (echo, probe) = (await ann.Get<IRequiredActor<Echo>>().GetAsync(), ann.CreateTestProbe());
        Assert.Equal("first", await echo.Ask("first", TestCluster.DefaultTimeout));

        await ann.FreezeAsync();
        echo.Tell("second", probe);
        await probe.ExpectNoMsgAsync(TimeSpan.FromMilliseconds(300));
        await ann.ThawAsync();
        await probe.ExpectMsgAsync("second", TestCluster.DefaultTimeout);

        ann.CutStore();
        Assert.True(
            (await Assert.ThrowsAsync<ChatRoomException>(() => ann.Rooms.SayAsync("raku", "eve", "lost"))).IsTransient
        );
        ann.HealStore();
        await ann.ServesWithAsync();
        Assert.Equal(RoomRefusal.None, (await ann.Rooms.SayAsync("raku", "eve", "kept")).Refusal);
    }

    [Fact]
    public async Task Waiting_in_vain_says_what_was_expected_and_found() =>
        Assert.Equal(
            "Expected within 1 s: three members. Found: [ann, bob]",
            (
                await Assert.ThrowsAsync<TimeoutException>(() =>
                    TestCluster.UntilAsync(
                        "three members",
                        () => new[] { "ann", "bob" },
                        m => m.Length == 3,
                        TimeSpan.FromSeconds(1)
                    )
                )
            ).Message
        );
}
