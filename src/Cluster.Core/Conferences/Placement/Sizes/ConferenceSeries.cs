namespace ActorCluster.Placement;

/// <summary>
/// Groups recurring conferences into series by their names, so that earlier ones predict the size of the next.
/// </summary>
internal static class ConferenceSeries
{
    /// <summary>The name of the series that contains all conferences.</summary>
    public const string All = "";

    private const string Separators = "-_. :/#";

    /// <summary>
    /// Returns a conference's series, which is its name without a trailing number or date: <c>standup-2026-12-19</c>
    /// belongs to <c>standup</c>. A name that is only a number or a GUID belongs to <see cref="All"/>.
    /// </summary>
    public static string Of(string conference)
    {
        if (Guid.TryParse(conference, out _))
            return All;
        var end = conference.Length;
        while (end > 0 && IsNumberPart(conference[end - 1]))
            end--;
        return conference[..end];
    }

    private static bool IsNumberPart(char character) =>
        char.IsAsciiDigit(character) || Separators.Contains(character, StringComparison.Ordinal);
}
