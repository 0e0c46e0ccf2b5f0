namespace ActorCluster.Hosting;

/// <summary>
/// How long rooms keep their history. A limit applies only while all nodes have it, and messages of the last 24 hours
/// stay in any case.
/// </summary>
public sealed class RetentionOptions
{
    /// <summary>
    /// How long a room's events are retained: 2 to 36,500 days, or 0 for no limit. Older events are never returned, and
    /// are deleted with their files.
    /// </summary>
    public TimeSpan JournalAge { get; set; }

    /// <summary>
    /// How many events of each room are retained: at least 10,000, or 0 for no limit. The events of the last day are
    /// always kept.
    /// </summary>
    public long JournalRows { get; set; }

    internal IEnumerable<string> Validate()
    {
        if (JournalAge != TimeSpan.Zero && (JournalAge < TimeSpan.FromDays(2) || JournalAge > TimeSpan.FromDays(36500)))
            yield return $"Cluster:Retention:JournalAge is {JournalAge}; "
                + "give 2 to 36,500 days, for example 365.00:00:00, or 0 to keep history of any age.";
        if (JournalRows is not (0 or (>= 10_000 and <= 1_000_000_000_000)))
            yield return $"Cluster:Retention:JournalRows is {JournalRows}; "
                + "give 10,000 or more, or 0 to keep any number.";
    }
}
