using ActorCluster.Jobs;

namespace ActorCluster.Tests.Jobs;

public sealed class ScheduleZoneTests
{
    [Theory]
    [InlineData("Asia/Tokyo")]
    [InlineData("Tokyo Standard Time")]
    [InlineData(" australia/PERTH ")]
    [InlineData("w. europe standard time")]
    [InlineData("utc")]
    public void A_schedule_takes_the_names_of_every_system(string zone) =>
        Assert.Empty(Schedule(zone).Validate("lunch"));

    [Theory]
    [InlineData("Asia/Tokio")]
    [InlineData("")]
    [InlineData("../Asia/Tokyo")]
    public void An_unknown_zone_is_named(string zone) =>
        Assert.Equal(
            $"Cluster:Schedules:lunch:Zone is '{zone}', which this machine does not know; give one like Asia/Tokyo, or UTC.",
            Assert.Single(Schedule(zone).Validate("lunch"))
        );

    private static ScheduleOptions Schedule(string zone) =>
        new()
        {
            Job = "announce",
            Cron = "0 0 12 * * ?",
            Zone = zone,
        };
}
