using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Tests.Membership;

public sealed class CutWalkTests
{
    [Theory]
    [InlineData("keep-majority", "n1 n2 | n3 n4 n5", "n3 n4 n5", 6.5)]
    [InlineData("Keep_Majority", "n2 n3 | n1 n4", "n1 n4", 6.5)]
    [InlineData("keep-majority", "n1 | n2 n3 | n4", "n2 n3", 7.5)]
    [InlineData("keep-majority Minority=Stop", "n1 | n2 | n3", "", 10.5)]
    [InlineData("static-quorum QuorumSize=3", "n1 | n2 n3 n4", "n2 n3 n4", 5.5)]
    [InlineData("static-quorum QuorumSize=3", "n1 n2 | n3 n4", "", 10.5)]
    [InlineData("keep-oldest", "n1 n2 | n3 n4 n5", "n1 n2", 7.5)]
    [InlineData("keep-oldest", "n1 | n2 n3", "n2 n3", 5.5)]
    [InlineData("keep-oldest", "n1 | n2", "n1", 5.5)]
    [InlineData("keep-oldest DownIfAlone=false", "n1 | n2 n3", "n1", 7.5)]
    [InlineData("keep-oldest Strict=true", "n1 | n2 | n3", "", 10.5)]
    [InlineData("keep-referee Referee=n3", "n1 n2 | n3", "n3", 7.5)]
    [InlineData("keep-referee Referee=n3 RefereeVoters=2", "n1 n2 | n3", "n1 n2", 11.5)]
    [InlineData("keep-referee Referee=n3 RefereeVoters=2 Strict=true", "n1 n2 | n3", "", 10.5)]
    [InlineData("keep-referee WitnessQuorum=2", "n1 n2 | n3", "n3", 8.5)] // The last group sees two witnesses.
    [InlineData("keep-referee WitnessQuorum=3", "n1 n2 | n3", "n1 n2", 11.5)]
    [InlineData("lease-majority", "n1 | n2 n3 | n4", "n2 n3", 6.5)]
    [InlineData("down-all", "n1 n2 | n3", "", 10.5)]
    public void The_resolver_decides_which_side_survives_a_partition_and_how_soon(
        string settings,
        string cut,
        string incarnations,
        double seconds
    )
    {
        var groups = cut.Split(" | ");
        var outcome = CutWalk.Simulate(
            DowningRules.FindResolver(Options(settings))!,
            [.. groups],
            [.. groups],
            [groups[^1]],
            witnesses: 2
        );
        Assert.Equal((incarnations, seconds), (string.Join(' ', outcome.Lives), outcome.Seconds));
    }

    [Fact]
    public void With_any_resolver_at_most_one_whole_group_survives_and_without_the_database_nobody_stops()
    {
        foreach (var resolver in DowningRules.Resolvers(Options("any QuorumSize=2 Referee=n2")))
        {
            Assert.All(CutWalk.All(resolver, 4, varyStore: true), cut =>
            {
                if (!cut.Lives.IsEmpty || cut.Store.Length == 1)
                    Assert.Contains(string.Join(' ', cut.Lives), cut.Store);
                Assert.Equal(cut.Store.IsEmpty ? 0 : 4 - cut.Lives.Length, cut.Stops.Length);
            });
        }
    }

    [Fact]
    public void A_node_with_two_failed_links_is_downed_before_it_can_down_their_ends()
    {
        foreach (
            var resolver in DowningRules.Resolvers(Options("any QuorumSize=3 Referee=A")).Where(r => r is not DownAll)
        )
            Assert.True(resolver.Wait(Missing("E")) < resolver.Wait(Missing("CD")), resolver.Name);

        static Side Missing(string unheard) =>
            new([
                .. "ABCDE".Select(name => new SideMember($"{name}", !unheard.Contains(name, StringComparison.Ordinal))),
            ]);
    }

    [Fact]
    public void A_side_that_must_stop_does_although_its_rival_has_stopped_first()
    {
        var judge = new DowningDecider(1, ActorCluster.Membership.NodeTimes.Default, new DowningRules(new DownAll()));
        for (var second = 0; second <= 8; second++)
        {
            Assert.Null(judge.StopReason);
            judge.Decide(
                Rows.Of(second < 7 ? "ann bob" : "ann bob:down", second),
                row => row.Name == "ann" || second >= 7,
                _ => false,
                TimeSpan.FromSeconds(second)
            );
        }
        Assert.Equal("its side of a network partition must stop, according to down-all", judge.StopReason);
    }

    [Theory]
    [InlineData("core", 0)]
    [InlineData("nobodys", 3)]
    public void Only_those_with_the_role_vote_unless_nobody_has_it(string role, int seconds) =>
        Assert.Equal(
            TimeSpan.FromSeconds(seconds),
            new DowningRules(new KeepMajority(), role).Wait(
                [
                    .. Rows.Of("ann bob carl")
                        .Members.Select(row => row with { Roles = row.Name == "carl" ? "web, core" : "web" }),
                ],
                row => row.Name == "carl",
                default
            )
        );

    [Fact]
    public void Where_a_programs_resolver_throws_the_larger_side_goes_on_late()
    {
        var own = new ApplicationResolver(new Broken());
        Assert.All(CutWalk.All(own, 3).Where(c => c.Groups.Length == 2), cut =>
            Assert.Equal((2, 11.5), (cut.Lives.Length, cut.Seconds))
        );
        Assert.Equal("The resolver own:broken threw InvalidOperationException: no zones", own.FirstError);
    }

    [Theory]
    [InlineData("keep-everybody", "Strategy is 'keep-everybody'; give one of keep-majority,")]
    [InlineData("static-quorum QuorumSize=4", "QuorumSize is 4; give 1 to 3")]
    [InlineData("keep-referee Referee=dora", "Referee is 'dora', which is not a member; give one of ann, bob, carl.")]
    [InlineData("keep-referee", "Referee is '' with 0 witnesses")]
    [InlineData(
        "keep-referee Witnesses=http://169.254.0.1/",
        "Witnesses has 'http://169.254.0.1/'; give an address that is not link-local."
    )]
    [InlineData(
        "keep-referee Witnesses=tcp://[fe80::1]:80",
        "Witnesses has 'tcp://[fe80::1]:80'; give an address that is not"
    )]
    [InlineData(
        "keep-referee Witnesses=tcp://[::ffff:a9fe:1]:80",
        "Witnesses has 'tcp://[::ffff:a9fe:1]:80'; give an address that is not"
    )]
    [InlineData(
        "keep-referee Witnesses=http://ann:secret@router/",
        "Witnesses has 'http://router/'; give it without a user name and password."
    )]
    [InlineData("keep-referee Witnesses=tcp://router", "Witnesses has 'tcp://router'; give http://host/")]
    [InlineData("keep-referee Witnesses=store WitnessQuorum=2", "WitnessQuorum is 2; give 1 to 1")]
    [InlineData(
        "down-all StableAfter=00:00:01",
        "StableAfter is 00:00:01; give at least Cluster:Downing:HeartbeatPause (00:00:02)"
    )]
    [InlineData("down-all Heartbeat=00:00:02", "Heartbeat is 00:00:02; give")]
    [InlineData("down-all SilentAfter=10", "SilentAfter is 10.00:00:00; give")]
    public void What_cannot_work_is_refused_with_key_value_and_mend(string settings, string fault) =>
        Assert.StartsWith(
            $"Cluster:Downing:{fault}",
            Assert.Single(DowningOptionsValidator.Validate(Options(settings), ["ann", "bob", "carl"])),
            StringComparison.Ordinal
        );

    private static DowningOptions Options(string settings) =>
        new ConfigurationBuilder().AddCommandLine($"Strategy={settings}".Split(' ')).Build().Get<DowningOptions>()!;

    private sealed class Broken : ISplitBrainResolver
    {
        public string Name => "broken";

        public TimeSpan? Wait(Side side) => throw new InvalidOperationException("no zones");
    }
}
