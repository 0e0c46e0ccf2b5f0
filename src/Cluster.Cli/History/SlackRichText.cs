using System.Text.Json;
using static ActorCluster.Cli.History.MarkedText;

namespace ActorCluster.Cli.History;

/// <summary>
/// Converts a block of the type <c>rich_text</c> to Markdown. Such a block has what Slack showed, while the message's
/// <c>text</c> may be a placeholder, or have markup that cannot be told from what was typed. Pure.
/// </summary>
/// <param name="markup">Knows the names of users and channels.</param>
/// <param name="text">The message's <c>text</c>, which alone has the names of user groups.</param>
internal sealed class SlackRichText(SlackText markup, string text)
{
    private const int IndentMax = 8;

    private static readonly (string Name, Style Style)[] s_styles =
    [
        ("strike", Style.Strike),
        ("bold", Style.Bold),
        ("italic", Style.Italic),
        ("code", Style.Code),
    ];

    public string ToMarkdown(JsonElement block) =>
        string.Join('\n', block.Items("elements").Select(part => PartOf(part).TrimEnd('\n'))).Trim('\n');

    /// <summary>Slack's tables have no row of heads, so their first row serves as one.</summary>
    public string TableOf(JsonElement table)
    {
        var rows = table.Items("rows").Select(row => row.Items().Select(CellOf).ToList()).ToList();
        if (rows.Select(row => row.Count).DefaultIfEmpty().Max() is not (> 0 and var width))
            return "";
        rows[0].AddRange(Enumerable.Repeat("", width - rows[0].Count));
        rows.Insert(1, [.. Enumerable.Repeat("-", width)]);
        return string.Join('\n', rows.Select(row => $"| {string.Join(" | ", row)} |"));

        string CellOf(JsonElement cell) =>
            (cell.Text("text") is { } raw ? Escape(raw) : ToMarkdown(cell))
                .Replace("|", @"\|", StringComparison.Ordinal)
                .ReplaceLineEndings("<br>");
    }

    private string PartOf(JsonElement part) =>
        part.Text("type") switch
        {
            "rich_text_preformatted" =>
                $"```\n{string.Concat(part.Items("elements").Select(one => TextOf(one, isCode: true))).Trim('\n')}\n```",
            "rich_text_quote" => $"> {InlineOf(part).TrimEnd('\n').Replace("\n", "\n> ", StringComparison.Ordinal)}",
            "rich_text_list" => string.Join(
                '\n',
                part.Items("elements").Select((item, index) => ItemOf(part, item, index))
            ),
            _ => InlineOf(part),
        };

    private string ItemOf(JsonElement list, JsonElement item, int index)
    {
        var indent = new string(' ', 4 * (int)Math.Clamp(list.Number("indent") ?? 0, 0, IndentMax));
        var number = (int)Math.Clamp(list.Number("offset") ?? 0, 0, short.MaxValue) + index + 1;
        return $"{indent}{(list.Text("style") == "ordered" ? $"{number}." : "-")} {InlineOf(item).TrimEnd('\n')}";
    }

    private string InlineOf(JsonElement section) =>
        MarkedText.ToMarkdown(string.Concat(section.Items("elements").Select(MarkedOf)));

    /// <summary>Markers around a mention would hide it, so only a text gets emphasis.</summary>
    private string MarkedOf(JsonElement element) =>
        s_styles
            .Where(one =>
                element.At("style").Is(one.Name) && (one.Style == Style.Code || element.Text("type") == "text")
            )
            .Aggregate(TextOf(element, element.At("style").Is("code")), (marked, one) => Mark(one.Style, marked));

    private string TextOf(JsonElement element, bool isCode) =>
        element.Text("type") switch
        {
            "text" => element.Text("text") ?? "",
            "user" => markup.ToPlain($"<@{element.Text("user_id")}>"),
            "channel" => markup.ToPlain(TagInText($"#{element.Text("channel_id")}")),
            "usergroup" => markup.ToPlain(TagInText($"!subteam^{element.Text("usergroup_id")}")),
            "broadcast" => $"@{element.Text("range")}",
            "emoji" => markup.ToPlain(
                $":{element.Text("name")}{(element.Text("skin_tone") is { } tone ? $"::skin-tone-{tone}" : "")}:"
            ),
            _ when element.Text("url") is { } url => isCode
                ? element.Text("text") ?? url
                : Link(element.Text("text"), SlackText.Unescape(url)),
            _ => element.Text("text") ?? element.Text("fallback") ?? element.Text("value") ?? "",
        };

    /// <summary>Returns the tag for an id, with the label that the message's text gives it.</summary>
    private string TagInText(string id) =>
        text.Split($"<{id}|", 2) is [_, var rest] ? $"<{id}|{rest.Split('>')[0]}>" : $"<{id}>";
}
