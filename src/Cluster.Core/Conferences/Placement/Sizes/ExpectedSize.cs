namespace ActorCluster.Placement;

/// <summary>The expected size of a conference, announced or estimated.</summary>
/// <param name="Participants">The number of participants, 1 or more.</param>
/// <param name="Units">Their total load, in the units of <see cref="MediaUse"/>.</param>
/// <param name="Source">
/// Where the size comes from, as a phrase that the decision's stored reason shows in parentheses.
/// </param>
internal sealed record ExpectedSize(int Participants, double Units, string Source)
{
    /// <summary>Whether the caller or the conference's plan gave the size.</summary>
    public bool IsAnnounced { get; private init; }

    /// <summary>
    /// The units that must be free on a node. An estimate must not cause a rejection, so by default only two
    /// participants have to fit.
    /// </summary>
    public double RequiredUnits { get; private init; } = MediaUse.Expected(2).Units;

    /// <summary>
    /// Returns the size for a conference that can spread over several servers, whose home server needs capacity only
    /// for the first participants.
    /// </summary>
    public ExpectedSize ForSeveralServers() =>
        this with
        {
            RequiredUnits = MediaUse.Expected(2).Units,
            Source = $"{Source}, on several servers",
        };

    /// <summary>Creates the size that the caller or the conference's plan has announced.</summary>
    public static ExpectedSize Announced(int participants, bool hasCameras = true, bool isWebinar = false)
    {
        var use = isWebinar
            ? MediaUse.ExpectedInWebinar(Math.Max(1, participants))
            : MediaUse.Expected(Math.Max(1, participants));
        var units = (hasCameras ? use : use with { Cameras = 0 }).Units;
        return new(use.Participants, units, "as announced") { IsAnnounced = true, RequiredUnits = units };
    }

    /// <summary>
    /// Creates the size of an existing room that moves, or whose node is gone. Its participants move with it.
    /// </summary>
    public static ExpectedSize FromRoom(MediaRoom room, DateTimeOffset now) =>
        room.OpenedAt is null
            ? new(room.ExpectedParticipants, room.ReservedUnits, "as previously expected")
            {
                RequiredUnits = room.GuaranteedUnitsAt(now, now),
            }
            : new(Math.Max(1, room.PeakParticipants), room.UnitsAt(now, now), "peak so far")
            {
                RequiredUnits = room.GuaranteedUnitsAt(now, now),
            };
}
