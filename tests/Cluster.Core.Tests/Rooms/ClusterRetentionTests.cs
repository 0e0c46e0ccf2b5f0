using ActorCluster.ChatRooms;
using ActorCluster.Membership;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Rooms;

public sealed class ClusterRetentionTests
{
    private static readonly EventRetention s_month = new(TimeSpan.FromDays(30), 20_000);

    private readonly FakeTimeProvider _clock = new();
    private MembershipSnapshot _snapshot = MembershipSnapshot.Empty;

    [Theory]
    [InlineData(30, 20_000, 30, 20_000)]
    [InlineData(7, 10_000, 30, 20_000)]
    [InlineData(90, 10_000, 90, 20_000)]
    [InlineData(0, 50_000, 0, 50_000)]
    [InlineData(7, 0, 30, 0)]
    public void Each_limit_is_the_longest_of_any_node(int days, long rows, int keptDays, long keptRows)
    {
        var other = new EventRetention(TimeSpan.FromDays(days), rows);
        var retention = new ClusterRetention(s_month, () => _snapshot, _clock);
        Run(s_month, other);

        Assert.Equal(new(TimeSpan.FromDays(keptDays), keptRows), retention.Current);
        Assert.Equal(other == s_month, retention.Check() is null);
    }

    [Fact]
    public void A_node_that_has_gone_counts_for_an_hour()
    {
        var retention = new ClusterRetention(s_month, () => _snapshot, _clock);
        Run(s_month, EventRetention.None);
        Assert.NotNull(retention.Check());

        _clock.Advance(TimeSpan.FromMinutes(59));
        Run(s_month);
        Assert.Equal(EventRetention.None, retention.Current);

        _clock.Advance(TimeSpan.FromMinutes(2));
        Run(s_month);
        Assert.Equal(s_month, retention.Current);
    }

    private void Run(params EventRetention[] settings) =>
        _snapshot = MembershipSnapshot.Empty with
        {
            Incarnations =
            [
                .. settings.Select(
                    (setting, i) =>
                        new Incarnation
                        {
                            Id = i,
                            Name = $"node{i}",
                            Address = "",
                            Uid = i,
                            Roles = $"chat,{setting.ToCapability()}",
                            State = IncarnationState.Up,
                        }
                ),
            ],
        };
}
