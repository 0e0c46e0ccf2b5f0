using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>A conference's media room: where it is, what was expected, what is there. Costs in units of <see cref="MediaUse"/>.</summary>
internal sealed record MediaRoom
{
    /// <summary>Half of those who are announced and missing that long after the first came do not come.</summary>
    public static readonly TimeSpan ComeWithin = TimeSpan.FromMinutes(5);

    /// <summary>The same where nobody said how many will come. Who is there soon tells more than a guess: one that counts for longer hides which node is the fullest.</summary>
    public static readonly TimeSpan GuessHolds = TimeSpan.FromMinutes(1);

    /// <summary>Where nobody comes for so long, fewer and fewer are expected.</summary>
    public static readonly TimeSpan WaitsFor = TimeSpan.FromMinutes(15);

    /// <summary>What a report says is worth half after that long.</summary>
    public static readonly TimeSpan ReportHolds = TimeSpan.FromMinutes(2);

    public required string Conference { get; init; }

    /// <summary>Name of the node that it is on.</summary>
    public required string Node { get; init; }

    /// <summary>The incarnation of that node. The room ends with it.</summary>
    public required long IncarnationId { get; init; }

    /// <summary>People expected.</summary>
    public required int People { get; init; }

    /// <summary>What they would cost.</summary>
    public required double Reserved { get; init; }

    /// <summary>Whoever made it said how many will come.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>Where they are.</summary>
    public PeopleByZone Zones { get; init; } = PeopleByZone.Unknown;

    /// <summary>Why it is on that node.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Cost of who is there, by the last report.</summary>
    public double Present { get; init; }

    /// <summary>When it was placed there.</summary>
    public DateTimeOffset PlacedAt { get; init; }

    /// <summary>When a report first had people in it; null for never.</summary>
    public DateTimeOffset? OpenedAt { get; init; }

    /// <summary>Most people that a report had in it, wherever it was then.</summary>
    public int MostPeople { get; init; }

    /// <summary>The highest cost.</summary>
    public double Most { get; init; }

    /// <summary>With relays: the servers that its participants use. Otherwise empty.</summary>
    public ImmutableArray<MediaPart> Parts { get; init; } = [];

    /// <summary>A participant uses another server than this one, its home server.</summary>
    public bool IsSpread => Parts.Any(part => part.IncarnationId != IncarnationId);

    public bool Uses(long incarnationId) =>
        IncarnationId == incarnationId || Parts.Any(part => part.IncarnationId == incarnationId);

    /// <summary><see cref="UnitsAt"/>, or <see cref="SureAt"/>, for one of the nodes that it <see cref="Uses"/>.</summary>
    public double UnitsOn(MediaNode node, DateTimeOffset now, bool onlySure = false) =>
        IsSpread ? Parts.Where(part => part.IncarnationId == node.IncarnationId).Sum(part => part.Units)
        : onlySure ? SureAt(now, node.ReportedAt)
        : UnitsAt(now, node.ReportedAt);

    /// <summary>What it says of others of its series: who came, once most have, or who is announced; null: nothing yet.</summary>
    public ExpectedSize? TellsAt(DateTimeOffset now) =>
        now - OpenedAt >= ComeWithin ? new(MostPeople, Most, "")
        : IsAnnounced ? new(People, Reserved, "")
        : null;

    /// <summary>What it costs soon. A choice counts at once and in full; as people come, who is there takes the place of who was expected.</summary>
    /// <param name="now">The time.</param>
    /// <param name="reportedAt">When its node reported last.</param>
    public double UnitsAt(DateTimeOffset now, DateTimeOffset reportedAt)
    {
        if (OpenedAt is not { } opened)
            return Reserved * Left(now - PlacedAt - WaitsFor, ComeWithin);
        var trust = Left(now - reportedAt, ReportHolds);
        return Present
            + (
                Math.Max(0, Reserved - Present)
                * (1 - trust + (trust * Left(now - opened, IsAnnounced ? ComeWithin : GuessHolds)))
            );
    }

    /// <summary>The part of <see cref="UnitsAt"/> that no other conference may have: who is there, and who is announced.</summary>
    public double SureAt(DateTimeOffset now, DateTimeOffset reportedAt) =>
        IsAnnounced ? UnitsAt(now, reportedAt) : Present;

    /// <summary>The room of a conference on the node that was chosen for it.</summary>
    /// <param name="decision">Names a node.</param>
    /// <param name="zones">Where its people are.</param>
    /// <param name="former">Its room until now; null: it had none.</param>
    /// <param name="now">The time.</param>
    public static MediaRoom Of(PlacementDecision decision, PeopleByZone zones, MediaRoom? former, DateTimeOffset now) =>
        new()
        {
            PlacedAt = now,
            Conference = decision.Conference,
            Node = decision.Node!,
            IncarnationId = decision.IncarnationId,
            People = decision.People,
            Reserved = decision.Units,
            IsAnnounced = decision.IsAnnounced || former?.IsAnnounced == true,
            Zones = zones,
            Reason = decision.Reason,
            Present = former?.Present ?? 0, // They come along: until the next report nobody else may have their place.
            MostPeople = former?.MostPeople ?? 0,
            Most = former?.Most ?? 0,
        };

    /// <summary>The room of a conference with relays, after its participants were assigned.</summary>
    /// <param name="conference">Its name.</param>
    /// <param name="assignment">Has a home server.</param>
    /// <param name="former">Its room until now; null if the row is lost.</param>
    /// <param name="now">The time.</param>
    public static MediaRoom Of(string conference, Assignment assignment, MediaRoom? former, DateTimeOffset now)
    {
        var home = assignment.Home!;
        var room = former
            ?? new()
            {
                Conference = conference,
                Node = "",
                IncarnationId = 0,
                People = assignment.Servers.Count,
                Reserved = 0,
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

    /// <summary>With who is there now.</summary>
    public MediaRoom Seen(MediaUse use, DateTimeOffset now) =>
        this with
        {
            Present = use.Units,
            OpenedAt = use.People > 0 ? OpenedAt ?? now : OpenedAt,
            MostPeople = Math.Max(MostPeople, use.People),
            Most = Math.Max(Most, use.Units),
        };

    /// <summary>What remains after so long.</summary>
    private static double Left(TimeSpan age, TimeSpan half) => age <= TimeSpan.Zero ? 1 : Math.Pow(2, -(age / half));
}
