using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Tests.Membership;

public sealed class LiveSettingsTests
{
    [Fact]
    public void The_last_node_with_a_value_decides_while_any_node_has_the_key_and_an_operator_for_good()
    {
        var live = LiveSettings.First.WithJoinedNode("one", "ann", Own(5), _ => false);
        live = live.WithJoinedNode("one", "bob", Own(9), LiveSettings.EntriesFor(Own(5)).Contains);
        Assert.Equal((3, 9), (live.Version, Size(live)));
        Assert.Equal(9, Size(live.WithJoinedNode("one", "ann", Own(0), LiveSettings.EntriesFor(Own(9)).Contains)));
        Assert.Equal(0, Size(live.WithJoinedNode("one", "ann", Own(0), _ => false)));

        live = live.WithChanges([new(" jobs__controllerrequestsize", " 0 ")])
            .WithJoinedNode("two", "carl", Own(9), _ => false);
        Assert.Equal(0, Size(live));
        Assert.Equal(9, Size(live.WithChanges([new("Cluster:Jobs:ControllerRequestSize", null)])));

        static LiveOptions Own(int size) => new() { Jobs = { ControllerRequestSize = size } };
        static int Size(LiveSettings live) => live.Options.Jobs.ControllerRequestSize;
    }

    [Fact]
    public void A_node_brings_its_own_mode_anew_with_each_start()
    {
        var live = LiveSettings.First.WithJoinedNode(
            "one",
            "ann",
            LiveOptions.FromConfiguration(new RuntimeOptions { Node = { Name = "ann", Mode = NodeMode.FrontEnd } }),
            _ => false
        );
        Assert.Equal(NodeMode.FrontEnd, live.WithJoinedNode("one", "bob", new(), _ => false).Options.Modes["ann"]);
        Assert.Empty(live.WithJoinedNode("one", "ann", new(), _ => false).Options.Modes);
    }

    [Fact]
    public void A_default_that_another_node_has_overruled_is_a_difference_and_can_be_had_back()
    {
        var live = LiveSettings
            .First.WithJoinedNode("one", "ann", new() { Failover = { Enabled = false } }, _ => false)
            .WithJoinedNode("one", "bob", new(), _ => true);
        Assert.Equal("Cluster:Failover:Enabled", Assert.Single(live.DifferencesTo(new())).Key);
        Assert.True(live.WithChanges([new("Failover:Enabled", null)]).Options.Failover.Enabled);
    }

    [Theory]
    [InlineData("Hooks:NodeStart", "/bin/sh", "is not a known setting")]
    [InlineData("Notify:Webhook:Url", "http://localhost", "is not a known setting")]
    [InlineData("Jobs", "", "is unknown, or cannot be changed")]
    [InlineData("Jobs:AtOnce", "-1", "give 0 to 1000")]
    [InlineData("Jobs:Timeout", "5", "would be read as 5 days")]
    [InlineData("Jobs:Timeout", "48:00:00", "would be read as 48 days")]
    [InlineData("Failover:Hours", "nights", "22:00-05:00")]
    [InlineData("Modes:<b>", "worker", "not a valid node name")]
    [InlineData("Pins:256", "ann", "0 to 255")]
    [InlineData("Affinity", null, "so it cannot be reset")]
    public void What_cannot_be_is_refused_with_its_mend(string key, string? value, string why) =>
        Assert.Contains(
            why,
            Assert.Throws<ArgumentException>(() => LiveSettings.First.WithChanges([new(key, value)])).Message,
            StringComparison.Ordinal
        );
}
