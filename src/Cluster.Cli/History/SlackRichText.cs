using System.Text;
using System.Text.Json;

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

    private static readonly (string Style, string Marks)[] s_marks =
    [
        ("strike", "~~"),
        ("bold", "**"),
        ("italic", "_"),
    ];

    public string ToMarkdown(JsonElement block) =>
        string.Join('\n', block.Items("elements").Select(part => PartOf(part).TrimEnd('\n'))).Trim('\n');

    /// <summary>The elements emphasize only whole words, so other emphasis is dropped.</summary>
    private static void AppendEmphasized(StringBuilder line, string words, string marks, char next)
    {
        var core = words.Trim();
        var start = words.Length - words.TrimStart().Length;
        line.Append(words[..start]);
        var after = words[(start + core.Length)..];
        var isWhole =
            core.Any(char.IsLetterOrDigit)
            && (line.Length == 0 || char.IsWhiteSpace(line[^1]) || line[^1] == '(')
            && (after.Length > 0 || char.IsWhiteSpace(next) || ".,;:!?)".Contains(next));
        line.Append(isWhole ? $"{marks}{core}{string.Concat(marks.Reverse())}" : core).Append(after);
    }

    private static string MarksOf(JsonElement element) =>
        element.At("style").Is("code") ? "`"
        : element.Text("type") == "text"
            ? string.Concat(s_marks.Where(one => element.At("style").Is(one.Style)).Select(one => one.Marks))
        : "";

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

    private string InlineOf(JsonElement section)
    {
        List<(string Text, string Marks)> runs = [];
        foreach (var element in section.Items("elements"))
        {
            var marks = MarksOf(element);
            var words = TextOf(element, isCode: marks == "`");
            if (runs is [.., var last] && last.Marks == marks)
                runs[^1] = (last.Text + words, marks);
            else if (words.Length > 0)
                runs.Add((words, marks));
        }

        var result = new StringBuilder();
        foreach (var (index, (words, marks)) in runs.Index())
        {
            var lines = words.Split('\n');
            foreach (var (number, line) in lines.Index())
            {
                result.Append(number > 0 ? "\n" : "");
                var next = number == lines.Length - 1 && index < runs.Count - 1 ? runs[index + 1].Text[0] : '\n';
                if (marks == "`")
                    result.Append(line.Length == 0 || line.Contains('`') ? line : $"`{line}`");
                else
                    AppendEmphasized(result, line, marks, next);
            }
        }

        return result.ToString();
    }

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
                : LinkText.Of(element.Text("text"), url),
            _ => element.Text("text") ?? element.Text("fallback") ?? element.Text("value") ?? "",
        };

    /// <summary>Returns the tag for an id, with the label that the message's text gives it.</summary>
    private string TagInText(string id) =>
        text.Split($"<{id}|", 2) is [_, var rest] ? $"<{id}|{rest.Split('>')[0]}>" : $"<{id}>";
}
