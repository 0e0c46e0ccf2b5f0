namespace ActorCluster.Rooms;

/// <summary>Which members a text mentions by <c>@id</c> or <c>@display name</c>, in any case.</summary>
internal static class Mentions
{
    /// <summary>Only so many mentions of one message are looked at, and so many users returned.</summary>
    public const int Max = 50;

    public static IEnumerable<string> In(string text, IReadOnlyList<(string User, string Name)> members) =>
        Enumerable.Range(0, text.Length)
            .Where(at => text[at] is '@' or '＠' && (at == 0 || !char.IsAsciiLetterOrDigit(text[at - 1]))) // Not in a mail address.
            .Take(Max)
            .SelectMany(at => NamedAt(text, at + 1, members))
            .Distinct(StringComparer.Ordinal)
            .Take(Max);

    /// <summary>The longest name wins: "@Ann Lee" does not mean Ann.</summary>
    private static IEnumerable<string> NamedAt(string text, int start, IReadOnlyList<(string User, string Name)> members) =>
        members.Select(member => (member.User, Length: Math.Max(Match(text, start, member.User.TrimStart('@')), Match(text, start, member.Name))))
            .Where(match => match.Length > 0)
            .GroupBy(match => match.Length, match => match.User)
            .MaxBy(group => group.Key) ?? Enumerable.Empty<string>();

    private static int Match(string text, int start, string name) =>
        name.Length > 0 && text.AsSpan(start).StartsWith(name, StringComparison.OrdinalIgnoreCase) && !Continues(text, start + name.Length)
            ? name.Length
            : 0;

    /// <summary>Scripts without case, such as Japanese, put no space after a name.</summary>
    private static bool Continues(string text, int at) =>
        at < text.Length && (char.IsLower(text[at]) || char.IsUpper(text[at]) || char.IsDigit(text[at]) || text[at] == '_');
}
