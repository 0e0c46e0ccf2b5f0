using System.Text;
using System.Text.RegularExpressions;

namespace ActorCluster.Cli.History;

/// <summary>
/// Turns the formatting that a converter has marked into Markdown. That has no escapes, and the chat elements show its
/// markers as typed in some places. So emphasis is dropped there, and code and links get a space. Pure.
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

    public static string ToMarkdown(string marked)
    {
        var depths = new int[s_styles.Length];
        return string.Join('\n', marked.Split('\n').Select(line => LineOf(RunsOf(line, depths))));
    }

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
        var isStatement = Statement().IsMatch(plain);

        // The elements pair markers in a line in which this character stands for code and links.
        var flat = string.Concat(
            runs.Select(run =>
                run.Has(Style.Link) || run.Has(Style.Code) ? Visible().Replace(run.Text, "\ufffc") : run.Text
            )
        );
        var isExpression = Expression().IsMatch(flat);
        var line = new StringBuilder();
        var end = 0;
        foreach (var run in runs)
        {
            var core = run.Text.Trim();
            var start = end + run.Text.Length - run.Text.TrimStart().Length;
            line.Append(plain, end, start - end);
            end += run.Text.Length;
            var before = line.ToString(Math.Max(0, line.Length - 2), Math.Min(2, line.Length));
            var after = flat[(start + core.Length)..Math.Min(plain.Length, start + core.Length + 16)];
            line.Append(
                    run.Has(Style.Link) ? LinkBetween(before, core, after)
                    : isStatement || core.Length == 0 ? core
                    : run.Has(Style.Code) ? CodeBetween(before, core, after)
                    : EmphasisBetween(before, core, after, MarksOf(run, isExpression))
                )
                .Append(plain, start + core.Length, end - start - core.Length);
        }

        return line.ToString();
    }

    private static string MarksOf(Run run, bool isExpression) =>
        (run.Has(Style.Strike) ? "~~" : "")
        + (run.Has(Style.Bold) ? "**" : "")
        + (run.Has(Style.Italic) && !isExpression && run.Text.AsSpan().IndexOfAny("_([") < 0 ? "_" : "");

    private static string EmphasisBetween(string before, string text, string after, string marks) =>
        BeforeWord().IsMatch(before)
        && Emphasizable().IsMatch(text)
        && AfterWord().IsMatch(after)
        && !(before is [>= '0' and <= '9', ' '] && text is [(>= '0' and <= '9') or '(', ..])
            ? $"{marks}{text}{string.Concat(marks.Reverse())}"
            : text;

    private static string CodeBetween(string before, string code, string after) =>
        code.Contains('`')
            ? code
            : $"{SpaceIf(before is [.., var last] && (char.IsLetterOrDigit(last) || last is '\\' or '`'))}`{code}`"
                + SpaceIf(after is [(>= '0' and <= '9') or '\ufffc', ..]);

    private static string LinkBetween(string before, string link, string after) =>
        link is ['[', .., ')']
            ? SpaceIf(before is [.., var last] && (char.IsAsciiLetterOrDigit(last) || @"_])!\".Contains(last))) + link
            : link + SpaceIf(link.Contains("://", StringComparison.Ordinal) && !AfterUrl().IsMatch(after));

    private static string SpaceIf(bool isNeeded) => isNeeded ? " " : "";

    [GeneratedRegex("([\ufdd0-\ufdd9])")]
    private static partial Regex Marks();

    [GeneratedRegex(@"\S")]
    private static partial Regex Visible();

    [GeneratedRegex(@"^\$ |[;{}]\r?$")]
    private static partial Regex Statement();

    [GeneratedRegex(
        @"^#|[={}|\\]|[\w)][(\[]|\w ?\+ ?\w|&&|[\s\ufffc]--?[a-zA-Z]|(?:^|[\s\ufffc])[.~]{0,2}/\S|\d\* \d|\*\.\w"
    )]
    private static partial Regex Expression();

    [GeneratedRegex(@"(?:^\(?|\s\(?)\z")]
    private static partial Regex BeforeWord();

    [GeneratedRegex(@"^(?=.*[\p{L}\p{N}])(?![-+,;:/\\)\]=._])[^*~]*(?<![-+,_/\\(\[=])$")]
    private static partial Regex Emphasizable();

    /// <summary>The last alternatives are the common emoji.</summary>
    [GeneratedRegex("""^[.,;:!?)\]"']{0,3}(?:$|\s|\ud83d[\udc00-\udcfd\ude00-\ude4f]|\ud83c[\udf30-\udf93])""")]
    private static partial Regex AfterWord();

    [GeneratedRegex("""^[.,;:!?'’]*(?:$|[\s<>"”)\]])""")]
    private static partial Regex AfterUrl();

    private readonly record struct Run(string Text, Style[] Styles)
    {
        public bool Has(Style style) => Styles.Contains(style);
    }
}
