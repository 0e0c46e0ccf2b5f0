namespace ActorCluster.Placement;

/// <summary>A moving average of the sizes that past conferences reached, in which recent ones count more.</summary>
/// <param name="Count">The number of conferences in the average.</param>
/// <param name="Participants">The average peak number of participants.</param>
/// <param name="Units">
/// The average peak load. It is averaged separately, because twice the participants cost up to four times as much.
/// </param>
internal sealed record TypicalSize(int Count, double Participants, double Units)
{
    /// <summary>
    /// Once there are this many conferences, each new one has a weight of 1 / WindowSize in the average.
    /// </summary>
    private const int WindowSize = 10;

    /// <summary>The size that is assumed before any conference has ended: a team of ten.</summary>
    public static readonly TypicalSize Unknown = new(0, 10, MediaUse.Expected(10).Units);

    /// <summary>Returns the average with one more conference.</summary>
    public TypicalSize With(double participants, double units)
    {
        var share = 1.0 / Math.Min(Count + 1, WindowSize);
        return new(
            Count + 1,
            Participants + (share * (participants - Participants)),
            Units + (share * (units - Units))
        );
    }

    /// <summary>
    /// Estimates the size of the next conference of a <see cref="ConferenceSeries"/>. A series with few conferences
    /// gives an unreliable average, so the average of all conferences is mixed in with the weight of one more
    /// conference.
    /// </summary>
    /// <param name="series">The series' name.</param>
    /// <param name="ofSeries">The average of the series' ended conferences.</param>
    /// <param name="ofAll">The average of all ended conferences.</param>
    /// <param name="view">
    /// The running conferences, which count too, because many of one series may begin before the first has ended.
    /// </param>
    public static ExpectedSize Expect(string series, TypicalSize ofSeries, TypicalSize ofAll, PlacementView view)
    {
        foreach (var room in view.Rooms)
        {
            if (room.SizeSampleAt(view.Now) is not { } sample)
                continue;
            ofAll = ofAll.With(sample.Participants, sample.Units);
            if (ConferenceSeries.Of(room.Conference) == series)
                ofSeries = ofSeries.With(sample.Participants, sample.Units);
        }
        var weight = Math.Min(ofSeries.Count, WindowSize);
        var participants = Mix(ofSeries.Participants, ofAll.Participants);
        var units = Mix(ofSeries.Units, ofAll.Units);
        var fallbackSource = ofAll.Count > 0 ? "estimated from other conferences" : "default estimate";
        var source = ofSeries.Count > 0 ? $"estimated from the series {series}" : fallbackSource;
        return new(Math.Max(1, (int)Math.Round(participants)), units, source);

        double Mix(double own, double all) => ((weight * own) + all) / (weight + 1);
    }
}
