using System.Text.RegularExpressions;

namespace ActorCluster.Import;

/// <summary>
/// Parses lines of <c>key=value</c>. It accepts both hand-written INI files and properties files as Java writes them.
/// </summary>
internal static partial class IniKeys
{
    public static IEnumerable<ForeignEntry> Parse(ForeignFile file)
    {
        var lines = file.Lines();
        for (var i = 0; i < lines.Length; i++)
        {
            var line = lines[i].Trim();
            var number = i + 1;
            var column = lines[i].Length - lines[i].TrimStart().Length + 1;
            if (IsComment(line) || Section().IsMatch(line))
                continue;
            var parts = new List<string> { line };

            // A trailing backslash continues the line, unless it is the end of a Windows path.
            while (parts[^1].EndsWith('\\') && !WindowsPath().IsMatch(parts[^1]) && i + 1 < lines.Length)
            {
                parts[^1] = parts[^1][..^1];
                parts.Add(lines[++i].Trim());
            }
            var entry = Entry().Match(string.Concat(parts));
            if (!entry.Groups["value"].Success)
                throw file.ErrorAt(number, column + entry.Length, "key=value is expected, or # before a comment.");
            yield return new ForeignEntry(
                entry.Groups["key"].Value,
                [ParseValue(entry.Groups["key"].Value, entry.Groups["value"].Value)],
                file.DescribePosition(number, column)
            );
        }
    }

    private static bool IsComment(string line) => line is "" or ['#' or '＃' or ';' or '!', ..] or ['/', '/', ..];

    private static string ParseValue(string key, string text)
    {
        // What begins a trailing comment depends on the key: lists are separated by semicolons, and a description may
        // be "Rack #A" or "Server # 1".
        var comment = key.ToLowerInvariant() switch
        {
            "cam.clusterhosts" => @"\s#.*",
            "cam.clusterhostsdesc" => @"\s#\s(?!\d).*",
            _ => @"\s[#;].*",
        };
        text = Quoted().Match(text.Trim()) is { Success: true } quoted
            ? quoted.Groups[2].Value
            : Regex.Replace(text, comment, "").Trim();

        // If any backslash is not a Java escape, all backslashes are taken literally.
        return Escape().Replace(text, "").Contains('\\', StringComparison.Ordinal)
            ? text
            : Escape()
                .Replace(text, escape =>
                    escape.Length > 2 ? $"{(char)Convert.ToInt32(escape.Value[2..], 16)}" : escape.Value[1..]
                );
    }

    [GeneratedRegex(@"^(?:(?<key>[^\s=:＝]+)\s*(?:[=:＝](?<value>.*))?)?")]
    private static partial Regex Entry();

    [GeneratedRegex(@"^\[[^\]]*\]\s*([#;].*)?$")]
    private static partial Regex Section();

    [GeneratedRegex("""^(["'])([^"']*)\1(\s+[#;].*)?$""")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"(=\s*[A-Za-z]:|\\[^:;=\\]*)\\$")]
    private static partial Regex WindowsPath();

    [GeneratedRegex(@"\\(u[0-9a-fA-F]{4}|[\\:=#! ])")]
    private static partial Regex Escape();
}
