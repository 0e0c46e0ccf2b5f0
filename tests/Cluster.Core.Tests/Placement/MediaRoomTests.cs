using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class MediaRoomTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddDays(20_000);
    private static readonly MediaRoom s_expected = new()
    {
        Conference = "c",
        Node = "a",
        IncarnationId = 1,
        ExpectedParticipants = 10,
        IsAnnounced = true,
        ReservedUnits = MediaUse.Expected(10).Units,
    };

    [Theory]
    [InlineData(0, 15, 0, 1.0)] // Nobody has come yet: all that is reserved counts.
    [InlineData(0, 20, 0, 0.5)] // Nobody will.
    [InlineData(10, 0, 0, 1.0)] // All are there.
    [InlineData(10, 60, 0, 1.0)]
    [InlineData(1, 0, 0, 1.0)] // The first has just come: the others will.
    [InlineData(1, 5, 0, 0.52)] // Half of who is missing after five minutes does not come.
    [InlineData(1, 60, 0, 0.04)]
    [InlineData(1, 60, 2, 0.52)] // An old report is worth half after two minutes.
    [InlineData(1, 60, 60, 1.0)]
    [InlineData(14, 60, 60, 1.52)] // More came than were expected.
    public void People_take_the_place_of_their_reservation(
        int present,
        int minutesOpen,
        int minutesSinceReport,
        double share
    )
    {
        var placedAt = s_now.AddMinutes(-minutesOpen);
        var room = (s_expected with { PlacedAt = placedAt }).WithReportedUse(MediaUse.Expected(present), placedAt);
        Assert.Equal(share, room.UnitsAt(s_now, s_now.AddMinutes(-minutesSinceReport)) / s_expected.ReservedUnits, 2);
    }

    [Fact]
    public void Where_nobody_said_how_many_will_come_half_of_who_is_missing_after_a_minute_does_not_come()
    {
        var opened = (s_expected with { IsAnnounced = false }).WithReportedUse(MediaUse.Expected(1), s_now);
        Assert.Equal(
            (s_expected.ReservedUnits + opened.PresentUnits) / 2,
            opened.UnitsAt(s_now.AddMinutes(1), s_now.AddMinutes(1)),
            2
        );
    }

    [Fact]
    public void The_most_that_were_there_are_remembered()
    {
        var room = s_expected.WithReportedUse(MediaUse.Expected(6), s_now).WithReportedUse(MediaUse.Expected(2), s_now);
        Assert.Equal(
            (6, MediaUse.Expected(6).Units, MediaUse.Expected(2).Units),
            (room.PeakParticipants, room.PeakUnits, room.PresentUnits)
        );
    }
}
