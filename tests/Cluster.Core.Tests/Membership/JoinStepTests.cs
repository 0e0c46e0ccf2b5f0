using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class JoinStepTests
{
    private static readonly SharedSettings s_settings = new(
        ImmutableSortedDictionary<string, string>.Empty.Add("Cluster:Downing:Strategy", "keep-majority")
    );

    [Fact]
    public void All_members_are_asked_in_one_step()
    {
        var (snapshot, asked) = (Rows.Of("ann bob carl me:starting"), new HashSet<string>());
        JoinStep.Next(snapshot, snapshot.Find("me"), s_settings, ["mark"], new PeerMonitor(), incarnation =>
            !asked.Add(incarnation.Name)
        );
        Assert.Equal(["ann", "bob", "carl"], asked);
    }

    [Theory]
    [InlineData("me:starting", "found")]
    [InlineData("me:starting bob:starting", "found")] // The store lets one of them.
    [InlineData("ann:down me:starting", "found")]
    [InlineData("ann:bootstrapping me:starting", "wait: ann is bootstrapping the cluster")]
    [InlineData("ann:up bob:up me:starting", "join ann")]
    [InlineData("ann:down bob:up me:starting", "join bob")]
    [InlineData(
        "ann:up deaf:up me:starting",
        "wait: deaf does not answer at akka.ssl.tcp://collab@deaf:8091; a node joins when it reaches all members"
    )]
    [InlineData("ann:up deaf:down me:starting", "join ann")]
    [InlineData("ann:up deaf:starting me:starting", "join ann")]
    public void A_node_joins_a_member_and_bootstraps_only_if_there_is_none(string rows, string step) =>
        Assert.Equal(step, Next(Rows.Of(rows)));

    [Fact]
    public void The_name_of_a_node_with_a_heartbeat_is_rejected()
    {
        var (rows, monitor) = (Rows.Of("me:up me:starting"), new PeerMonitor());
        for (var second = 100; second <= 102; second++)
            monitor.Observe(rows = rows.WithHeartbeat(second, _ => true), _ => true, TimeSpan.FromSeconds(second));

        Assert.Equal(
            "refuse: Cluster:Node:Name is 'me', the name of a node that is running at akka.ssl.tcp://collab@me:8091. Stop that node, or give this one another name.",
            Next(rows, monitor)
        );
    }

    [Fact]
    public void The_name_of_a_silent_node_is_waited_for()
    {
        var (rows, monitor) = (Rows.Of("me:up me:starting"), new PeerMonitor());
        Assert.Equal("wait: the previous node named 'me' has not stopped yet", Next(rows, monitor)); // Nothing is known of it yet.
        for (var second = 100; second <= 109; second++)
            monitor.Observe(rows, _ => true, TimeSpan.FromSeconds(second));

        Assert.Equal("wait: the previous node named 'me' has not stopped yet", Next(rows, monitor));
    }

    [Fact]
    public void The_name_of_a_downed_node_is_free() => Assert.Equal("found", Next(Rows.Of("me:down me:starting")));

    [Theory]
    [InlineData(
        "other",
        "",
        "refuse: Cluster:Secret of this node differs from that of the running node ann. Give all nodes of a cluster the same secret."
    )]
    [InlineData("former", "", "join ann")] // While the secret is rotated.
    [InlineData(
        "mark",
        "Cluster:Downing:Strategy=keep-oldest",
        "refuse: Cluster:Downing:Strategy is keep-majority on this node and keep-oldest in the cluster, but all nodes must have the same value. Give this node keep-oldest."
    )]
    public void A_node_that_differs_from_the_cluster_is_refused(string mark, string settings, string step) =>
        Assert.Equal(step, Next(Rows.Of("ann:up me:starting") with { SecretFingerprint = mark, Settings = settings }));

    [Fact]
    public void What_a_cluster_that_is_no_more_had_agreed_on_binds_nobody() =>
        Assert.Equal(
            "found",
            Next(
                Rows.Of("ann:down me:starting") with
                {
                    SecretFingerprint = "other",
                    Settings = "Cluster:Downing:Strategy=keep-oldest",
                }
            )
        );

    [Fact]
    public void An_actor_system_of_another_name_is_refused()
    {
        var rows = Rows.Of("ann:up me:starting");
        var other = rows with
        {
            Incarnations = rows.Incarnations.SetItem(
                0,
                rows.Incarnations[0] with
                {
                    Address = "akka.ssl.tcp://chat@ann:8091",
                }
            ),
        };
        Assert.Equal(
            "refuse: The cluster's actor systems are akka.ssl.tcp://chat, this node's is akka.ssl.tcp://collab. Give AddAkka the same name on all nodes.",
            Next(other)
        );
    }

    [Theory]
    [InlineData("mark")]
    [InlineData("other")]
    public void A_member_whose_heartbeat_stands_still_in_this_database_is_neither_joined_nor_believed(string mark) =>
        Assert.Equal(
            "wait: no heartbeat of ann or another member has arrived in the database yet",
            Next(Rows.Of("ann:up me:starting") with { SecretFingerprint = mark }, new PeerMonitor())
        );

    [Theory]
    [InlineData("deaf", "127.0.0.1:1", "10.0.0.2:2", "of deaf:", false)]
    [InlineData("deaf", "10.0.0.1:1", "[::1]:2", "of me:", true)]
    [InlineData("ann", "localhost:1", "localhost:1", "of ann and me:", false)]
    public void A_loopback_link_is_named_with_its_setting(
        string member,
        string its,
        string own,
        string named,
        bool warns
    )
    {
        var rows = Rows.Of($"{member}:up me:starting");
        rows = rows with
        {
            Incarnations =
            [
                .. rows.Incarnations.Zip([its, own], (row, link) =>
                    row with
                    {
                        Address = $"akka.ssl.tcp://collab@{link}",
                    }
                ),
            ],
        };

        Assert.Contains($"{named} on several machines, set Cluster:Node:LinkHost", Next(rows));
        Assert.Equal(warns, SettingsChecks.CheckLink(rows.Incarnations[1], rows.Members) is not null);
    }

    private static PeerMonitor Beating(MembershipSnapshot rows)
    {
        var monitor = new PeerMonitor();
        for (var second = 100; second <= 101; second++)
            monitor.Observe(rows.WithHeartbeat(second, _ => true), _ => true, TimeSpan.FromSeconds(second));
        return monitor;
    }

    private static string Next(MembershipSnapshot rows, PeerMonitor? monitor = null) =>
        JoinStep.Next(
            rows,
            rows.Incarnations[^1].Name == "me" ? rows.Incarnations[^1] : rows.Find("me"),
            s_settings,
            ["mark", "former"],
            monitor ?? Beating(rows),
            incarnation => incarnation.Name != "deaf"
        ) switch
        {
            JoinStep.Join(var member) => $"join {member.Name}",
            JoinStep.Wait(var reason) => $"wait: {reason}",
            JoinStep.Reject(var why) => $"refuse: {why}",
            _ => "found",
        };
}
