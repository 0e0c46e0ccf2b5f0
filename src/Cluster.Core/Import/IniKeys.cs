using System.Text.RegularExpressions;

namespace ActorCluster.Import;

/// <summary>Lines of <c>key=value</c>, as people type them and as Java writes its properties.</summary>
internal static partial class IniKeys
{
    public static IEnumerable<ForeignKey> Of(ForeignFile file)
    {
        var lines = file.Text.Split('\n');
        for (var i = 0; i < lines.Length; i++)
        {
            var (line, number, column) = (lines[i].Trim(), i + 1, lines[i].Length - lines[i].TrimStart().Length + 1);
            if (line is "" or ['#' or '＃' or ';' or '!', ..] or ['/', '/', ..] or ['[', .., ']']) continue;
            var parts = new List<string> { line };
            // A path of Windows may end with a backslash too.
            while (parts[^1] is [.., ';' or ',' or ' ' or '=', '\\'] && i + 1 < lines.Length)
            {
                parts[^1] = parts[^1][..^1];
                parts.Add(lines[++i].Trim());
            }
            var entry = Entry().Match(string.Concat(parts));
            if (!entry.Groups["value"].Success) throw file.Fault(number, column + entry.Length, "key=value is expected, or # before a comment.");
            yield return new ForeignKey(entry.Groups["key"].Value, [Value(entry.Groups["value"].Value)], file.Place(number, column));
        }
    }

    private static string Value(string text)
    {
        text = Comment().Replace(text, "").Trim();
        if (text is ['"', .., '"'] or ['\'', .., '\'']) text = text[1..^1];
        // One backslash that is no escape of Java's shows that all are meant as they stand.
        return Escape().Replace(text, "").Contains('\\', StringComparison.Ordinal)
            ? text
            : Escape().Replace(text, escape => escape.Length > 2 ? $"{(char)Convert.ToInt32(escape.Value[2..], 16)}" : escape.Value[1..]);
    }

    [GeneratedRegex(@"^(?:(?<key>[^\s=:＝]+)\s*(?:[=:＝](?<value>.*))?)?")]
    private static partial Regex Entry();

    /// <summary>Not the number in "Server #1".</summary>
    [GeneratedRegex(@"\s#(?!\d).*")]
    private static partial Regex Comment();

    [GeneratedRegex(@"\\(u[0-9a-fA-F]{4}|[\\:=#! ])")]
    private static partial Regex Escape();
}
