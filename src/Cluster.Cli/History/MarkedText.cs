using System.Text;
using System.Text.RegularExpressions;

namespace ActorCluster.Cli.History;

/// <summary>
/// Turns the formatting that a converter has marked into CommonMark, and escapes what would pass for
/// formatting. Emphasis is dropped where its marks would show. Pure.
/// </summary>
/// <remarks>tests/browser/converters.mjs holds these rules against the elements' parser.</remarks>
internal static partial class MarkedText
{
    /// <summary>
    /// The first of Unicode's noncharacters. Each style has one for its start, and the next for its end.
    /// </summary>
    private const char FirstMark = '\ufdd0';

    private static readonly Style[] s_styles = Enum.GetValues<Style>();

    public enum Style
    {
        Strike,
        Bold,
        Italic,
        Code,
        Link,
    }

    public static char StartOf(Style style) => (char)(FirstMark + (2 * (int)style));

    public static char EndOf(Style style) => (char)(StartOf(style) + 1);

    public static string Mark(Style style, string text) => $"{StartOf(style)}{text}{EndOf(style)}";

    public static string Link(string? label, string url) =>
        Mark(Style.Link, LinkText.Of(label is null ? null : WithoutMarks(label), url));

    /// <param name="marked">Its lists, quotations and fences are Markdown already.</param>
    /// <param name="hasHeadings">Whether its headings and rules are Markdown too, and not text that looks so.</param>
    public static string ToMarkdown(string marked, bool hasHeadings = false)
    {
        var depths = new int[s_styles.Length];
        var isCode = false;
        List<string> lines = [];
        foreach (var line in marked.Split('\n'))
        {
            var isFence = Fence().IsMatch(line);
            isCode ^= isFence;
            if (isCode || isFence || (hasHeadings && line.Trim() == "* * *"))
                lines.Add(WithoutMarks(line));
            else if (hasHeadings)
                lines.Add(LineOf(RunsOf(line, depths)));
            else
                lines.Add(HeadingMarks().Replace(LineOf(RunsOf(line, depths)), @"${indent}\"));
        }
        return string.Join('\n', lines);
    }

    public static string Escape(string text) =>
        Literal().Replace(text, match => match.Groups["mark"].Success ? $"\\{match.Value}" : match.Value);

    private static string WithoutMarks(string text) => Marks().Replace(text, "");

    /// <param name="line">A line of marked text.</param>
    /// <param name="depths">How often each style is open. A style can span lines.</param>
    private static List<Run> RunsOf(string line, int[] depths)
    {
        List<Run> runs = [];
        foreach (var (index, piece) in Marks().Split(line).Index())
        {
            if (index % 2 == 1)
            {
                var (style, isEnd) = Math.DivRem(piece[0] - FirstMark, 2);
                depths[style] = Math.Max(0, depths[style] + (isEnd == 1 ? -1 : 1));
                continue;
            }

            Style[] open = [.. s_styles.Where(style => depths[(int)style] > 0)];
            var run = new Run(piece, open is [.., Style.Code or Style.Link] ? [open[^1]] : open);
            if (runs is [.., var last] && !run.Has(Style.Link) && last.Styles.SequenceEqual(run.Styles))
                runs[^1] = last with { Text = last.Text + piece };
            else if (piece.Length > 0)
                runs.Add(run);
        }

        return runs;
    }

    private static string LineOf(List<Run> runs)
    {
        var plain = string.Concat(runs.Select(run => run.Text));
        var line = new StringBuilder();
        var end = 0;
        foreach (var run in runs)
        {
            var core = run.Text.Trim();
            var start = end + run.Text.Length - run.Text.TrimStart().Length;
            line.Append(plain, end, start - end);
            end += run.Text.Length;
            var before = line.Length > 0 ? line[^1] : ' ';
            var after = plain[(start + core.Length)..Math.Min(plain.Length, start + core.Length + 16)];
            line.Append(
                    core.Length == 0 ? ""
                    : run.Has(Style.Link) ? LinkBetween(before, core, after)
                    : run.Has(Style.Code) ? CodeOf(core)
                    : EmphasisBetween(before, Escape(core), after.FirstOrDefault(' '), MarksOf(run))
                )
                .Append(plain, start + core.Length, end - start - core.Length);
        }

        return line.ToString();
    }

    private static string MarksOf(Run run) =>
        (run.Has(Style.Strike) ? "~~" : "") + (run.Has(Style.Bold) ? "**" : "") + (run.Has(Style.Italic) ? "*" : "");

    /// <summary>Marks between a letter outside and punctuation inside would show as they are.</summary>
    private static string EmphasisBetween(char before, string text, char after, string marks)
    {
        return before is not ('*' or '~') && Flanks(before, text[0]) && Flanks(after, text[^1])
            ? $"{marks}{text}{string.Concat(marks.Reverse())}"
            : text;

        bool Flanks(char outside, char inside) =>
            char.IsWhiteSpace(outside)
            || char.IsPunctuation(outside)
            || (char.IsLetterOrDigit(inside) && marks is not ['~', '~', '*', ..]);
    }

    private static string CodeOf(string code)
    {
        var ticks = "`";
        while (code.Contains(ticks, StringComparison.Ordinal))
            ticks += "`";
        var padding = SpaceIf(ticks.Length > 1);
        return $"{ticks}{padding}{code}{padding}{ticks}";
    }

    private static string LinkBetween(char before, string link, string after) =>
        link is ['[', .., ')']
            ? SpaceIf(before == '!') + link
            : link + SpaceIf(link.Contains("://", StringComparison.Ordinal) && !AfterUrl().IsMatch(after));

    private static string SpaceIf(bool isNeeded) => isNeeded ? " " : "";

    [GeneratedRegex("([\ufdd0-\ufdd9])")]
    private static partial Regex Marks();

    /// <summary>
    /// A URL has no escapes. A star between spaces and an underscore within a word are never marks, and stay so that
    /// the text can be searched for.
    /// </summary>
    [GeneratedRegex(
        """
            https?://[^\s<>"`]+
            | (?<mark> ` | (?<!\s)\* | \*(?!\s) | (?<![\p{L}\p{N}])_ | _(?![\p{L}\p{N}]) | ~(?=~|$) | (?<=~|^)~
                | \\(?=[!-/:-@\[-`{-~]|$) | \](?=\() | <(?=https?:|mailto:|[^\s<>]+@) )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Literal();

    [GeneratedRegex(@"^(?<indent> {0,3})(?=#{1,6}(?: |$)|=+ *$|-+ *$)")]
    private static partial Regex HeadingMarks();

    [GeneratedRegex("^[ >]*```[^`]*$")]
    private static partial Regex Fence();

    [GeneratedRegex("""^[.,;:!?'’]*(?:$|[\s<>"”)\]])""")]
    private static partial Regex AfterUrl();

    private readonly record struct Run(string Text, Style[] Styles)
    {
        public bool Has(Style style) => Styles.Contains(style);
    }
}
