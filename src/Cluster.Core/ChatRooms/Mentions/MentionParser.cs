using System.Text.RegularExpressions;

namespace ActorCluster.ChatRooms;

/// <summary>Finds the users whom a text mentions by <c>@id</c> or <c>@display name</c>. Pure.</summary>
internal static partial class MentionParser
{
    /// <summary>The maximum number of users that one message mentions.</summary>
    public const int UsersMax = 50;

    /// <summary>The maximum number of <c>@</c> signs that are examined in one message.</summary>
    public const int SignsMax = 100;

    /// <summary>The pattern of a fenced block of code. It ends with a fence at the end of a line, or never.</summary>
    public const string FencedCode =
        @"(?sm:^(?>[ >]*)(?<fence>(?>`{3,})(?![^`\n]*`)|(?>~{3,})).*?(?:(?>\k<fence>[`~]*)(?=[ \r]*(?![^\n]))|\z))";

    public static bool HasAtSign(string text) => text.AsSpan().ContainsAny('@', '＠');

    /// <summary>
    /// Returns the mentioned users. The longest name wins: "@Ann Lee" does not mention Ann. All users who share that
    /// name are mentioned.
    /// </summary>
    public static List<string> UsersIn(string text, MentionNames names)
    {
        List<string> users = [];
        var consumedUpTo = 0;
        foreach (var match in Matches(text, names))
        {
            if (match.Start < consumedUpTo)
                continue;
            users.AddRange(match.Users.Order(StringComparer.Ordinal).Take(UsersMax));
            consumedUpTo = match.End;
        }

        return [.. users.Distinct().Take(UsersMax)];
    }

    /// <summary>
    /// Returns all users whose name matches, even where a longer name wins. <see cref="UsersIn"/> returns no user
    /// outside this result, even if it is given only a subset of <paramref name="names"/>.
    /// </summary>
    public static IEnumerable<string> CandidatesIn(string text, MentionNames names) =>
        Matches(text, names).SelectMany(match => match.Users);

    /// <summary>Returns all matches from left to right, and at each <c>@</c> the longest first.</summary>
    private static IEnumerable<(int Start, int End, IReadOnlyList<string> Users)> Matches(
        string text,
        MentionNames names
    )
    {
        if (!HasAtSign(text))
            yield break;
        var prose = string.Join(
            '\n',
            NonProsePattern().Replace(text, "\n").Split('\n').Where(HasAtSign).Select(MentionNames.Fold)
        );
        var sign = -1;
        for (var signs = 0; signs < SignsMax && (sign = prose.IndexOf('@', sign + 1)) >= 0; signs++)
        {
            if (!WordBoundaries.IsStart(prose, sign))
                continue;
            for (var end = Math.Min(prose.Length, sign + 1 + names.Longest); end > sign + 1; end--)
            {
                if (names.Find(prose.AsSpan()[(sign + 1)..end]) is { } users && WordBoundaries.IsEnd(prose, sign, end))
                    yield return (sign, end, users);
            }
        }
    }

    /// <summary>
    /// Matches the parts of a text that contain no mentions, and that no name spans. The browser SDK's text/code.js
    /// treats the same parts as code.
    /// </summary>
    [GeneratedRegex(
        $$"""
            {{FencedCode}}
            # A span of code, within one paragraph
            | (?<![`\\])(?<ticks>(?>`+))(?:(?!\n[ \r]*\n).)*?(?<!`)\k<ticks>(?!`)
            # A URL with a scheme, or a host name with a path
            | (?: (?<![a-zA-Z])(?>[a-zA-Z]+)://
                | (?<![@＠a-zA-Z0-9._-])(?>(?:[a-zA-Z0-9-]+\.)+[a-zA-Z]{2,}(?::[0-9]+)?)/ )
              (?> [^\s<>"`()\u3001-\u3003\u3008-\u3011（），！？]+ | \([^\s()`]*\) )*
            # The end of a line, and the zero-width space by which users avoid a mention
            | [\r\n\u2028\u2029] | (?<=[@＠])\u200B
            """,
        RegexOptions.IgnorePatternWhitespace
            | RegexOptions.Multiline
            | RegexOptions.Singleline
            | RegexOptions.ExplicitCapture
    )]
    private static partial Regex NonProsePattern();
}
