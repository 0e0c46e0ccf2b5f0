using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class TypicalSizeTests
{
    private static readonly TypicalSize s_all = Learned(8, 8, 8, 8);
    private static readonly PlacementView s_nothing = new(
        [],
        [],
        ZoneLinks.Unlimited,
        DateTimeOffset.UnixEpoch.AddHours(1)
    );

    [Theory]
    [InlineData("standup-2026-12-19", "standup")]
    [InlineData("standup #17", "standup")]
    [InlineData("standup", "standup")]
    [InlineData("graphql-wg-202210061730", "graphql-wg")]
    [InlineData("2026-12-19", "")]
    [InlineData("0f8fad5b-d9cb-469f-a165-70867728950e", "")]
    public void Conferences_that_differ_in_a_number_are_a_series(string conference, string series) =>
        Assert.Equal(series, ConferenceSeries.Of(conference));

    [Fact]
    public void Before_any_conference_has_ended_a_team_is_expected() =>
        Assert.Equal(
            (10, "default estimate"),
            (
                TypicalSize.Expect("new", TypicalSize.Unknown, TypicalSize.Unknown, s_nothing).Participants,
                TypicalSize.Expect("new", TypicalSize.Unknown, TypicalSize.Unknown, s_nothing).Source
            )
        );

    [Fact]
    public void A_new_series_is_expected_to_be_like_all_others() =>
        Assert.Equal(8, TypicalSize.Expect("new", TypicalSize.Unknown, s_all, s_nothing).Participants);

    [Fact]
    public void A_known_series_is_expected_to_be_as_it_was()
    {
        Assert.Equal(24, TypicalSize.Expect("once", Learned(40), s_all, s_nothing).Participants); // Once says half.
        Assert.InRange(
            TypicalSize.Expect("weekly", Learned([.. Enumerable.Repeat(40, 10)]), s_all, s_nothing).Participants,
            37,
            40
        );
    }

    /// <summary>Rooms as <c>name:announced:came:minutes since the first came</c>; 0 for nobody.</summary>
    [Theory]
    [InlineData("townhall-1:50:0:0", 31)] // One that is announced says half.
    [InlineData("townhall-1:50:1:1", 31)] // Those who are missing may still come.
    [InlineData("townhall-1:50:20:6", 15)] // They did not.
    [InlineData("townhall-1:0:30:6", 20)]
    [InlineData("townhall-1:0:30:1", 8)] // Nobody said, and not all are there.
    public void What_goes_on_tells_of_its_series_too(string room, int people)
    {
        var parts = room.Split(':');
        var (announced, came, opened) = (
            int.Parse(parts[1]),
            int.Parse(parts[2]),
            s_nothing.Now.AddMinutes(-int.Parse(parts[3]))
        );
        var placed = new MediaRoom
        {
            Conference = parts[0],
            Node = "a",
            IncarnationId = 1,
            ExpectedParticipants = announced,
            ReservedUnits = 1,
            IsAnnounced = announced > 0,
        }.WithReportedUse(MediaUse.Expected(came), opened);
        var old = Learned([.. Enumerable.Repeat(8, 1_000)]);
        Assert.Equal(
            people,
            TypicalSize.Expect("townhall", TypicalSize.Unknown, old, s_nothing with { Rooms = [placed] }).Participants
        );
    }

    [Fact]
    public void A_series_that_grows_is_followed()
    {
        var grown = Learned([.. Enumerable.Repeat(5, 50), .. Enumerable.Repeat(50, 20)]);
        Assert.InRange(grown.Participants, 43, 50);
    }

    private static TypicalSize Learned(params int[] people) =>
        people.Aggregate(TypicalSize.Unknown, (size, p) => size.With(p, MediaUse.Expected(p).Units));
}
