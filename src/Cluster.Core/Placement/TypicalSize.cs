namespace ActorCluster.Placement;

/// <summary>What conferences turned out to be, on average; later ones count more.</summary>
/// <param name="Count">How many it was learned from.</param>
/// <param name="People">Most people at once.</param>
/// <param name="Units">Highest cost. Learned by itself: twice the people cost up to four times as much.</param>
internal sealed record TypicalSize(int Count, double People, double Units)
{
    private const int Memory = 10;

    /// <summary>Before the first conference has ended: a team.</summary>
    public static readonly TypicalSize Unknown = new(0, 10, MediaUse.Expected(10).Units);

    /// <summary>Adds one that has ended.</summary>
    public TypicalSize With(double people, double units)
    {
        var share = 1.0 / Math.Min(Count + 1, Memory);
        return new(Count + 1, People + (share * (people - People)), Units + (share * (units - Units)));
    }

    /// <summary>What the next of a series will be. A few say little by themselves: what all conferences are counts like one more of them.</summary>
    /// <param name="series">Its name.</param>
    /// <param name="ofSeries">What those that have ended were.</param>
    /// <param name="ofAll">The same of all conferences.</param>
    /// <param name="view">Those that go on tell too: many of one series may begin at the same hour, before the first has ended.</param>
    public static ExpectedSize Expect(string series, TypicalSize ofSeries, TypicalSize ofAll, PlacementView view)
    {
        foreach (var room in view.Rooms)
        {
            if (room.TellsAt(view.Now) is not { } tells)
                continue;
            ofAll = ofAll.With(tells.People, tells.Units);
            if (ConferenceSeries.Of(room.Conference) == series)
                ofSeries = ofSeries.With(tells.People, tells.Units);
        }
        var weight = Math.Min(ofSeries.Count, Memory);
        var (people, units) = (Mix(ofSeries.People, ofAll.People), Mix(ofSeries.Units, ofAll.Units));
        return new(
            Math.Max(1, (int)Math.Round(people)),
            units,
            ofSeries.Count > 0 ? $"as in {series}"
                : ofAll.Count > 0 ? "as in other conferences"
                : "a guess"
        );

        double Mix(double own, double all) => ((weight * own) + all) / (weight + 1);
    }
}
