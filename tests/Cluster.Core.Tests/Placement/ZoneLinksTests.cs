using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class ZoneLinksTests
{
    private static readonly ZoneLinks s_links = ZoneLinks.Parse("berlin/paris=40, berlin/rome=1000")!;

    [Theory]
    [InlineData("berlin", "berlin=12", null)] // All are there already.
    [InlineData("paris", "berlin=4", null)]
    [InlineData("paris", "berlin=12", "the link paris/berlin would carry 93 of 40 Mbit/s")]
    [InlineData("paris", "berlin=9;paris=1", "the link paris/berlin would carry 69 of 40 Mbit/s")]
    [InlineData("berlin", "berlin=9;paris=1", null)]
    [InlineData("rome", "paris=12", null)] // No limit was given for that one.
    [InlineData("paris", "", null)] // Nobody knows where they are.
    public void A_conference_does_not_go_where_a_link_would_carry_too_much(string zone, string people, string? obstacle)
    {
        var zones = ZoneDistribution.Parse(people);
        Assert.Equal(obstacle, s_links.FindOverload(zone, zones.Counts.Values.Sum(), zones, []));
    }

    [Fact]
    public void What_goes_over_a_link_already_counts_in_both_directions()
    {
        (string, MediaRoom)[] placed = [("berlin", Room("paris=5")), ("paris", Room("berlin=5"))];
        Assert.Equal(
            "the link paris/berlin would carry 51 of 40 Mbit/s",
            s_links.FindOverload("paris", 5, ZoneDistribution.In("berlin"), placed)
        );

        static MediaRoom Room(string zones) =>
            new()
            {
                Conference = "c",
                Node = "n",
                IncarnationId = 1,
                ExpectedParticipants = 5,
                ReservedUnits = 1,
                Zones = ZoneDistribution.Parse(zones),
            };
    }

    [Theory]
    [InlineData("berlin")]
    [InlineData("berlin/paris")]
    [InlineData("berlin/berlin=5")]
    [InlineData("berlin/paris=0")]
    [InlineData("berlin/paris=much")]
    [InlineData("berlin/paris/rome=5")]
    public void What_names_no_link_is_refused(string text) => Assert.Null(ZoneLinks.Parse(text));
}
