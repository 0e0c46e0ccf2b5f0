using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class JoinStepTests
{
    private static readonly SharedSettings s_settings = new(ImmutableSortedDictionary<string, string>.Empty.Add("Cluster:Downing:Strategy", "keep-majority"));

    [Fact]
    public void All_members_are_asked_in_one_step()
    {
        var (roster, asked) = (Rows.Of("ann bob carl me:starting"), new HashSet<string>());
        JoinStep.Next(roster, roster.Find("me"), s_settings, ["mark"], new LifeWatch(), life => !asked.Add(life.Name));
        Assert.Equal(["ann", "bob", "carl"], asked);
    }

    [Theory]
    [InlineData("me:starting", "found")]
    [InlineData("me:starting bob:starting", "found")]                       // The store lets one of them.
    [InlineData("ann:out me:starting", "found")]
    [InlineData("ann:founding me:starting", "wait: ann is making the cluster")]
    [InlineData("ann:in bob:in me:starting", "join ann")]
    [InlineData("ann:out bob:in me:starting", "join bob")]
    [InlineData("ann:in deaf:in me:starting", "wait: deaf does not answer at akka.ssl.tcp://collab@deaf:8091; a node joins when it reaches all members")]
    [InlineData("ann:in deaf:out me:starting", "join ann")]
    [InlineData("ann:in deaf:starting me:starting", "join ann")]
    public void A_node_joins_who_is_in_and_founds_only_where_nobody_is(string rows, string step) => Assert.Equal(step, Next(Rows.Of(rows)));

    [Fact]
    public void A_name_whose_life_pulses_is_refused()
    {
        var (rows, watch) = (Rows.Of("me:in me:starting"), new LifeWatch());
        for (var second = 100; second <= 102; second++) watch.Saw(rows = rows.Pulsing(second, _ => true), _ => true, TimeSpan.FromSeconds(second));

        Assert.Equal("refuse: Cluster:Node:Name is 'me', the name of a node that runs at akka.ssl.tcp://collab@me:8091. Stop that node, or give this one another name.", Next(rows, watch));
    }

    [Fact]
    public void A_name_whose_life_stands_still_is_waited_for()
    {
        var (rows, watch) = (Rows.Of("me:in me:starting"), new LifeWatch());
        Assert.Equal("wait: the node that was called 'me' before has not ended yet", Next(rows, watch)); // Nothing is known of it yet.
        for (var second = 100; second <= 109; second++) watch.Saw(rows, _ => true, TimeSpan.FromSeconds(second));

        Assert.Equal("wait: the node that was called 'me' before has not ended yet", Next(rows, watch));
    }

    [Fact]
    public void A_name_whose_life_is_out_is_free() => Assert.Equal("found", Next(Rows.Of("me:out me:starting")));

    [Theory]
    [InlineData("other", "", "refuse: Cluster:Secret of this node is not that of ann, which runs. Give all nodes of a cluster the same secret.")]
    [InlineData("former", "", "join ann")]                                  // While the secret is rotated.
    [InlineData("mark", "Cluster:Downing:Strategy=keep-oldest",
        "refuse: Cluster:Downing:Strategy is keep-majority on this node and keep-oldest in the cluster, where all nodes must have the same. Give this node keep-oldest.")]
    public void A_node_that_differs_from_the_cluster_is_refused(string mark, string settings, string step) =>
        Assert.Equal(step, Next(Rows.Of("ann:in me:starting") with { SecretMark = mark, Settings = settings }));

    [Fact]
    public void What_a_cluster_that_is_no_more_had_agreed_on_binds_nobody() =>
        Assert.Equal("found", Next(Rows.Of("ann:out me:starting") with { SecretMark = "other", Settings = "Cluster:Downing:Strategy=keep-oldest" }));

    [Fact]
    public void An_actor_system_of_another_name_is_refused()
    {
        var rows = Rows.Of("ann:in me:starting");
        var other = rows with { Lives = rows.Lives.SetItem(0, rows.Lives[0] with { Address = "akka.ssl.tcp://chat@ann:8091" }) };
        Assert.Equal("refuse: The cluster's actor systems are akka.ssl.tcp://chat, this node's is akka.ssl.tcp://collab. Give AddAkka the same name on all nodes.", Next(other));
    }

    [Theory]
    [InlineData("mark")]
    [InlineData("other")]
    public void A_member_whose_heartbeat_stands_still_in_this_database_is_neither_joined_nor_believed(string mark) => Assert.Equal(
        "wait: no heartbeat of ann or another member has arrived in the database yet",
            Next(Rows.Of("ann:in me:starting") with { SecretMark = mark }, new LifeWatch()));

    private static LifeWatch Beating(Roster rows)
    {
        var watch = new LifeWatch();
        for (var second = 100; second <= 101; second++) watch.Saw(rows.Pulsing(second, _ => true), _ => true, TimeSpan.FromSeconds(second));
        return watch;
    }

    private static string Next(Roster rows, LifeWatch? watch = null) =>
        JoinStep.Next(rows, rows.Lives[^1].Name == "me" ? rows.Lives[^1] : rows.Find("me"), s_settings, ["mark", "former"], watch ?? Beating(rows), life =>
            life.Name != "deaf") switch
        {
            JoinStep.Join(var member) => $"join {member.Name}",
            JoinStep.Wait(var reason) => $"wait: {reason}",
            JoinStep.Refuse(var why) => $"refuse: {why}",
            _ => "found",
        };
}
