using ActorCluster.Presence;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Tests.Presence;

public class PresenceDirectoryTests
{
    private static readonly UniqueAddress A = new(new Address("akka.tcp", "s", "a", 1), 1);
    private static readonly UniqueAddress B = new(new Address("akka.tcp", "s", "b", 1), 1);
    private static readonly TimeSpan Now = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Later = Now + PresenceDirectory.Grace;
    private readonly PresenceDirectory _directory = new();

    [Fact]
    public void A_user_is_online_while_any_node_holds_a_connection()
    {
        Assert.Equal(["ann", "bob"], _directory.ApplyAnnouncement(A, 1, ["ann", "bob"], Now));
        Assert.Empty(_directory.ApplyAnnouncement(B, 1, ["ann"], Now));
        _directory.ApplyAnnouncement(A, 2, [], Now);
        Assert.Equal(["bob"], _directory.Sweep(_ => true, Later));
        Assert.Equal("ann", Online());
        _directory.ApplyAnnouncement(B, 2, [], Now);
        Assert.Equal(["ann"], _directory.Sweep(_ => true, Later));
        Assert.Equal("", Online());
    }

    [Fact]
    public void An_older_announcement_that_arrives_late_changes_nothing()
    {
        _directory.ApplyAnnouncement(A, 2, ["ann"], Now);
        _directory.ApplyAnnouncement(A, 1, ["bob"], Now);
        Assert.Equal("ann", Online());
        _directory.ApplyAnnouncement(A, 4, [], Now);
        _directory.ApplyAnnouncement(A, 3, ["ann"], Now);
        _directory.Sweep(_ => true, Later);
        Assert.Equal("", Online());
    }

    [Fact]
    public void A_node_that_is_gone_or_silent_has_nobody()
    {
        _directory.ApplyAnnouncement(A, 1, ["ann"], Now);
        _directory.ApplyAnnouncement(B, 1, ["bob"], Now);
        _directory.Sweep(B.Equals, Now);
        Assert.Equal(["ann"], _directory.Sweep(B.Equals, Later));
        Assert.Equal("bob", Online());
        _directory.Sweep(_ => true, Now + PresenceDirectory.SilenceMax + TimeSpan.FromSeconds(1));
        Assert.Equal(["bob"], _directory.Sweep(_ => true, Now + (2 * PresenceDirectory.SilenceMax)));
    }

    [Fact]
    public void Whoever_changes_the_node_does_not_flicker()
    {
        _directory.ApplyAnnouncement(A, 1, ["ann", "bob"], Now);
        Assert.Empty(_directory.Sweep(_ => false, Now)); // Their node was killed.
        Assert.Equal("ann bob", Online());
        Assert.Empty(_directory.ApplyAnnouncement(B, 1, ["ann"], Now + TimeSpan.FromSeconds(1)));
        Assert.Equal(["bob"], _directory.Sweep(B.Equals, Later));
        Assert.Equal("ann", Online());
    }

    private string Online() => string.Join(' ', new[] { "ann", "bob", "cid" }.Where(_directory.IsOnline));
}
