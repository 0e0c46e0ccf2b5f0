using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class PeerMonitorTests
{
    private readonly PeerMonitor _watch = new();
    private readonly MembershipSnapshot _rows = Rows.Of("ann bob");

    [Fact]
    public void An_incarnation_is_silent_from_its_last_heartbeat()
    {
        Look(second: 100, pulse: 1);
        Look(second: 101, pulse: 2);
        Look(second: 102, pulse: 2);
        Look(second: 104, pulse: 2);

        Assert.Equal(TimeSpan.FromSeconds(3), _watch.SilentFor(_rows.Find("bob")));
    }

    [Fact]
    public void An_incarnation_is_unreachable_from_the_first_such_observation_and_recovers_at_once()
    {
        Look(second: 100);
        Assert.Null(_watch.UnreachableFor(_rows.Find("bob")));
        Look(second: 101, hears: false);
        Look(second: 103, hears: false);
        Assert.Equal(TimeSpan.FromSeconds(2), _watch.UnreachableFor(_rows.Find("bob")));
        Look(second: 104);
        Assert.Null(_watch.UnreachableFor(_rows.Find("bob")));
    }

    [Fact]
    public void What_was_seen_before_this_node_stood_still_counts_for_nothing()
    {
        Look(second: 100, hears: false);
        Look(second: 102, hears: false);

        Look(second: 106, hears: false); // Frozen, or without the store: the others may have lived all the while.

        Assert.Equal(TimeSpan.Zero, _watch.SilentFor(_rows.Find("bob")));
        Assert.Equal(TimeSpan.Zero, _watch.UnreachableFor(_rows.Find("bob")));
    }

    [Fact]
    public void A_new_incarnation_has_been_silent_for_no_time()
    {
        Look(second: 100);
        Assert.Equal(TimeSpan.Zero, _watch.SilentFor(Rows.Of("ann bob carl").Find("carl")));
    }

    private void Look(int second, long pulse = 0, bool hears = true) =>
        _watch.Observe(
            _rows.WithHeartbeat(pulse, _ => true),
            incarnation => hears || incarnation.Name == "ann",
            TimeSpan.FromSeconds(second)
        );
}
