using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Rooms;

public class RoomRetentionTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 18, 12, 0, 0, TimeSpan.Zero);

    [Theory] // Days and rows that are kept | days old | events behind it | whether it goes
    [InlineData(365, 1_000_000, 364, 10, false)]
    [InlineData(365, 1_000_000, 366, 10, true)]
    [InlineData(365, 1_000_000, 2, 999_999, false)]
    [InlineData(365, 1_000_000, 2, 1_000_000, true)]
    [InlineData(0, 1_000_000, 10_000, 10, false)]
    [InlineData(365, 0, 2, 10_000_000, false)]
    [InlineData(0, 10_000, 0.9, 1_000_000, false)] // Those of the last day stay in any case.
    public void An_event_goes_by_age_or_by_number(double days, long rows, double old, long behind, bool goes) =>
        Assert.Equal(
            goes,
            new EventRetention(TimeSpan.FromDays(days), rows).MayDelete(
                5,
                Now - TimeSpan.FromDays(old),
                5 + behind,
                Now
            )
        );
}
