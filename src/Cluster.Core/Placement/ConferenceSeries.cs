namespace ActorCluster.Placement;

/// <summary>Which conferences are alike, by their names.</summary>
internal static class ConferenceSeries
{
    /// <summary>Name of a series that has all conferences.</summary>
    public const string All = "";

    private const string Separators = "-_. :/#";

    /// <summary>The name without a number or date at its end: <c>standup-2026-12-19</c> is of <c>standup</c>. A name that is all number is of <see cref="All"/>.</summary>
    public static string Of(string conference)
    {
        if (Guid.TryParse(conference, out _))
            return All;
        var end = conference.Length;
        while (
            end > 0
            && (
                char.IsAsciiDigit(conference[end - 1])
                || Separators.Contains(conference[end - 1], StringComparison.Ordinal)
            )
        )
            end--;
        return conference[..end];
    }
}
