using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>
/// Placement's record of a conference's media room: its node, its expected load and its reported load. Loads are in the
/// units of <see cref="MediaUse"/>.
/// </summary>
internal sealed record MediaRoom
{
    /// <summary>
    /// The half-life of the capacity that is reserved for participants who have not come, if the conference's creator
    /// has announced its size. It counts from the first participant's arrival.
    /// </summary>
    public static readonly TimeSpan AnnouncedHalfLife = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The half-life of the reserved capacity if the size was only estimated. It is short, because the measured load is
    /// soon more accurate than the estimate, and a lasting estimate would hide which node is the fullest.
    /// </summary>
    public static readonly TimeSpan EstimateHalfLife = TimeSpan.FromMinutes(1);

    /// <summary>How long the full reservation holds while no participant comes. It then decays.</summary>
    public static readonly TimeSpan FullReservationPeriod = TimeSpan.FromMinutes(15);

    /// <summary>
    /// The half-life of the weight of a node's last report. As the report ages, the expected load returns from the
    /// reported load to the full reservation.
    /// </summary>
    public static readonly TimeSpan ReportHalfLife = TimeSpan.FromMinutes(2);

    public required string Conference { get; init; }

    /// <summary>The name of the node that has the room.</summary>
    public required string Node { get; init; }

    /// <summary>The incarnation of that node. The room ends with it.</summary>
    public required long IncarnationId { get; init; }

    /// <summary>The expected number of participants.</summary>
    public required int ExpectedParticipants { get; init; }

    /// <summary>The load that is reserved for the expected participants.</summary>
    public required double ReservedUnits { get; init; }

    /// <summary>Whether the conference's creator gave the expected size, which is otherwise an estimate.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>The participants' zones.</summary>
    public ZoneDistribution Zones { get; init; } = ZoneDistribution.Unknown;

    /// <summary>The reason why this node was chosen.</summary>
    public string Reason { get; init; } = "";

    /// <summary>The load of the participants who were present in the last report.</summary>
    public double PresentUnits { get; init; }

    /// <summary>When the room was placed on its node.</summary>
    public DateTimeOffset PlacedAt { get; init; }

    /// <summary>When a report first showed participants in the room; null if none has.</summary>
    public DateTimeOffset? OpenedAt { get; init; }

    /// <summary>The highest reported number of participants, including on earlier nodes.</summary>
    public int PeakParticipants { get; init; }

    /// <summary>The highest reported load.</summary>
    public double PeakUnits { get; init; }

    /// <summary>One part for each server that the participants use; empty without media relays.</summary>
    public ImmutableArray<MediaPart> Parts { get; init; } = [];

    /// <summary>Whether any participant uses a server other than the room's own node, its home server.</summary>
    public bool IsSpread => Parts.Any(part => part.IncarnationId != IncarnationId);

    public bool Uses(long incarnationId) =>
        IncarnationId == incarnationId || Parts.Any(part => part.IncarnationId == incarnationId);

    /// <summary>
    /// Returns the room's load on one of the nodes that it <see cref="Uses"/>: <see cref="UnitsAt"/>, or with
    /// <paramref name="onlyGuaranteed"/> <see cref="GuaranteedUnitsAt"/>.
    /// </summary>
    public double UnitsOn(MediaNode node, DateTimeOffset now, bool onlyGuaranteed = false)
    {
        if (IsSpread)
            return Parts.Where(part => part.IncarnationId == node.IncarnationId).Sum(part => part.Units);
        return onlyGuaranteed ? GuaranteedUnitsAt(now, node.ReportedAt) : UnitsAt(now, node.ReportedAt);
    }

    /// <summary>
    /// Returns this room's size as a sample for estimating other conferences. That is its peak once it has been open
    /// for <see cref="AnnouncedHalfLife"/>, when most participants should have come. Before that, it is the announced
    /// size, or null if none was announced.
    /// </summary>
    public ExpectedSize? SizeSampleAt(DateTimeOffset now)
    {
        if (now - OpenedAt >= AnnouncedHalfLife)
            return new(PeakParticipants, PeakUnits, "");
        return IsAnnounced ? new(ExpectedParticipants, ReservedUnits, "") : null;
    }

    /// <summary>
    /// Returns the load to expect soon. A new placement counts at once with its full reservation. As participants come,
    /// the reported load replaces the reservation.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="reportedAt">
    /// The time of the node's last report. The older it is, the more the reservation counts.
    /// </param>
    public double UnitsAt(DateTimeOffset now, DateTimeOffset reportedAt)
    {
        if (OpenedAt is not { } opened)
            return ReservedUnits * Decay(now - PlacedAt - FullReservationPeriod, AnnouncedHalfLife);

        // Both factors fall from 1 to 0: confidence as the node's last report ages, and stillExpected as the missing
        // participants become less likely to come. With a fresh report, only the fraction stillExpected of the unused
        // reservation counts. With a very old report, all of it counts.
        var confidence = Decay(now - reportedAt, ReportHalfLife);
        var stillExpected = Decay(now - opened, IsAnnounced ? AnnouncedHalfLife : EstimateHalfLife);
        var unusedReservation = Math.Max(0, ReservedUnits - PresentUnits);
        return PresentUnits + (unusedReservation * (1 - confidence + (confidence * stillExpected)));
    }

    /// <summary>
    /// Returns the part of <see cref="UnitsAt"/> that no other conference may take: the load of present and announced
    /// participants.
    /// </summary>
    public double GuaranteedUnitsAt(DateTimeOffset now, DateTimeOffset reportedAt) =>
        IsAnnounced ? UnitsAt(now, reportedAt) : PresentUnits;

    /// <summary>Creates the record of a conference on the node that was chosen for it.</summary>
    /// <param name="decision">A decision that names a node.</param>
    /// <param name="zones">The participants' zones.</param>
    /// <param name="previous">The conference's previous record; null if it had none.</param>
    /// <param name="now">The current time.</param>
    public static MediaRoom Of(
        PlacementDecision decision,
        ZoneDistribution zones,
        MediaRoom? previous,
        DateTimeOffset now
    ) =>
        new()
        {
            PlacedAt = now,
            Conference = decision.Conference,
            Node = decision.Node!,
            IncarnationId = decision.IncarnationId,
            ExpectedParticipants = decision.People,
            ReservedUnits = decision.Units,
            IsAnnounced = decision.IsAnnounced || previous?.IsAnnounced == true,
            Zones = zones,
            Reason = decision.Reason,

            // The present participants move along, so their load stays reserved until the next report.
            PresentUnits = previous?.PresentUnits ?? 0,
            PeakParticipants = previous?.PeakParticipants ?? 0,
            PeakUnits = previous?.PeakUnits ?? 0,
        };

    /// <summary>Creates the record of a conference with media relays, after its participants were assigned.</summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="assignment">An assignment that has a home server.</param>
    /// <param name="previous">The conference's previous record; null if its row is lost.</param>
    /// <param name="now">The current time.</param>
    public static MediaRoom Of(string conference, Assignment assignment, MediaRoom? previous, DateTimeOffset now)
    {
        var home = assignment.Home!;
        var room = previous
            ?? new()
            {
                Conference = conference,
                Node = "",
                IncarnationId = 0,
                ExpectedParticipants = assignment.Servers.Count,
                ReservedUnits = 0,
            };
        if (room.IncarnationId != home.IncarnationId)
            room = room with
            {
                Node = home.Name,
                IncarnationId = home.IncarnationId,
                Reason = Assignment.NewHomeReason,
                PlacedAt = now,
            };
        var relays = room.Parts.ToDictionary(part => part.IncarnationId, part => part.Relays);
        return room with
        {
            Parts =
            [
                .. assignment.Parts.Select(part => part with { Relays = relays.GetValueOrDefault(part.IncarnationId) }),
            ],
        };
    }

    /// <summary>Returns the record updated with a report of the room's current use.</summary>
    public MediaRoom WithReportedUse(MediaUse use, DateTimeOffset now) =>
        this with
        {
            PresentUnits = use.Units,
            OpenedAt = use.Participants > 0 ? OpenedAt ?? now : OpenedAt,
            PeakParticipants = Math.Max(PeakParticipants, use.Participants),
            PeakUnits = Math.Max(PeakUnits, use.Units),
        };

    /// <summary>Returns the fraction that remains after exponential decay.</summary>
    private static double Decay(TimeSpan age, TimeSpan halfLife) =>
        age <= TimeSpan.Zero ? 1 : Math.Pow(2, -(age / halfLife));
}
