namespace ActorCluster.Diagnosis;

/// <summary>
/// One problem of the cluster, whichever nodes find it. Times are in milliseconds since 1970 by the database's clock,
/// and 0 means never.
/// </summary>
/// <param name="Finding">Its code, subject, severity and text.</param>
/// <param name="Nodes">The names of the nodes that find it, separated by commas.</param>
internal sealed record Condition(Finding Finding, string Nodes)
{
    /// <summary>A closed condition that opens again within this time is flapping.</summary>
    private const long RememberedMs = 24 * 3_600_000;

    private const int FlapsMax = 4;
    private const int TextsMax = 3;

    public (string Code, string Subject) Key => (Finding.Code, Finding.Subject);

    public long OpenedAt { get; init; }

    /// <summary>Since when no node finds it.</summary>
    public long QuietSince { get; init; }

    public long ClosedAt { get; init; }

    /// <summary>How often in a row it has opened again soon after it had closed.</summary>
    public int Flaps { get; init; }

    public bool IsOpen => ClosedAt == 0;

    /// <summary>Combines the findings that are about the same problem, with faults before warnings.</summary>
    public static List<Condition> Of(IEnumerable<(string Node, Finding Finding)> findings) =>
        [
            .. findings
                .OrderByDescending(found => found.Finding.IsFault)
                .GroupBy(found => (found.Finding.Code, found.Finding.Subject))
                .Select(same => new Condition(
                    same.First().Finding with
                    {
                        Text = string.Join(" | ", same.Select(found => found.Finding.Text).Distinct().Take(TextsMax)),
                    },
                    string.Join(", ", same.Select(found => found.Node).Distinct())
                )),
        ];

    /// <summary>
    /// Returns a condition's next state, or null if it is forgotten. It opens at once. It closes after a quiet time,
    /// which outlasts a restart or a controller's move, and which quadruples with each flap.
    /// </summary>
    /// <param name="known">The stored state, or null.</param>
    /// <param name="found">What nodes find now, or null.</param>
    /// <param name="now">The current time.</param>
    /// <param name="watchedMs">For how long the caller has been watching. Before that, nobody may have looked.</param>
    /// <param name="quietMs">The quiet time of a condition that does not flap.</param>
    public static Condition? Next(Condition? known, Condition? found, long now, long watchedMs, long quietMs) =>
        (known, found) switch
        {
            (null, null) => null,
            (null, _) => found with { OpenedAt = now },
            ({ IsOpen: false }, null) => now - known.ClosedAt < RememberedMs ? known : null,
            ({ IsOpen: false }, _) => found with { OpenedAt = now, Flaps = Math.Min(known.Flaps + 1, FlapsMax) },
            (_, not null) => found with { OpenedAt = known.OpenedAt, Flaps = known.Flaps },
            ({ QuietSince: 0 }, _) => known with { QuietSince = now },
            _ when watchedMs >= quietMs && now - known.QuietSince >= quietMs << (2 * known.Flaps) => known with
            {
                ClosedAt = now,
            },
            _ => known,
        };
}
