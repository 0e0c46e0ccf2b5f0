using System.Text;
using System.Text.RegularExpressions;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>Builds one Markdown page.</summary>
internal sealed class Page(string title, string source)
{
    private readonly StringBuilder _text = new($"<!-- Written by ./docs.sh from {source}. Edit that. -->\n# {title}\n");

    /// <summary>Keeps plain text from being read as HTML or emphasis.</summary>
    public static string Escape(string text) => Regex.Replace(text, @"[<*]|(?<!\w)_", @"\$0");

    public Page Heading(string heading) => Paragraph($"## {heading}");

    public Page Paragraph(string text)
    {
        _text.Append('\n').Append(text).Append('\n');
        return this;
    }

    /// <summary>A table without rows is left out.</summary>
    public Page Table(string[] header, IEnumerable<string?[]> rows)
    {
        var lines = rows.Select(Row).ToList();
        var rule = $"|{string.Concat(header.Select(_ => "---|"))}";
        return lines.Count == 0 ? this : Paragraph(string.Join('\n', [Row(header), rule, .. lines]));
    }

    public override string ToString() => _text.ToString();

    private static string Row(string?[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell?.Replace("|", @"\|", StringComparison.Ordinal)))} |";
}
