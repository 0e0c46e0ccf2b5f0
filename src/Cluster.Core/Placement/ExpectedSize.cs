namespace ActorCluster.Placement;

/// <summary>What a conference will be, as far as anybody knows.</summary>
/// <param name="People">1 or more.</param>
/// <param name="Units">What they cost together.</param>
/// <param name="Source">Who says so, for people.</param>
internal sealed record ExpectedSize(int People, double Units, string Source)
{
    /// <summary>Said by the caller or the schedule.</summary>
    public bool IsAnnounced { get; private init; }

    /// <summary>What must be free on a node. Nobody is refused by a guess: where nobody said how many will come, two must find room.</summary>
    public double Needs { get; private init; } = MediaUse.Expected(2).Units;

    /// <summary>For a conference that can spread: its home server needs room only for the first participants.</summary>
    public ExpectedSize Spreading() =>
        this with
        {
            Needs = MediaUse.Expected(2).Units,
            Source = $"{Source}, on several servers",
        };

    /// <summary>Said by the caller or the schedule.</summary>
    public static ExpectedSize Said(int people, bool hasCameras = true, bool isWebinar = false)
    {
        var use = isWebinar ? MediaUse.ExpectedInWebinar(Math.Max(1, people)) : MediaUse.Expected(Math.Max(1, people));
        var units = (hasCameras ? use : use with { Cameras = 0 }).Units;
        return new(use.People, units, "as announced") { IsAnnounced = true, Needs = units };
    }

    /// <summary>Whoever is in a conference that moves, or whose node is gone, comes along.</summary>
    public static ExpectedSize OfPeopleIn(MediaRoom room, DateTimeOffset now) =>
        room.OpenedAt is null
            ? new(room.People, room.Reserved, "as before") { Needs = room.SureAt(now, now) }
            : new(Math.Max(1, room.MostPeople), room.UnitsAt(now, now), "as are there")
            {
                Needs = room.SureAt(now, now),
            };
}
