using System.Text.RegularExpressions;
using static ActorCluster.Cli.History.MarkedText;

namespace ActorCluster.Cli.History;

/// <summary>Converts Slack's markup to the Markdown, mentions and emoji of ActorCluster. Pure.</summary>
/// <param name="names">The names of users and channels, by their ids.</param>
internal sealed partial class SlackText(IReadOnlyDictionary<string, string> names)
{
    /// <summary>Some exports leave typed angle brackets unescaped, so only Slack's own forms count.</summary>
    private const string Tag =
        @"<(?<tag>(?:[@\#][\w.-]+|!(?:here|channel|everyone|group|\w+\^[^<>|\n]+)|[a-z][a-z0-9+.-]*:[^<>|\s:][^<>|\n]*)"
        + @"(?:\|[^<>\n]*)?)>";

    public static string Unescape(string text) =>
        text.Replace("&lt;", "<", StringComparison.Ordinal)
            .Replace("&gt;", ">", StringComparison.Ordinal)
            .Replace("&amp;", "&", StringComparison.Ordinal);

    public string ToMarkdown(string text) =>
        MarkedText
            .ToMarkdown(
                Unescape(
                    Convert(
                        LongQuote().Replace(text, rest => rest.Value.Replace("\n", "\n&gt; ", StringComparison.Ordinal))
                    )
                )
            )
            .Trim('\n');

    /// <summary>For a topic, which is never formatted.</summary>
    public string ToPlain(string text) =>
        Unescape(
            Tokens()
                .Replace(text, match => match.Groups["tag"].Success ? TagOf(match.Groups["tag"].Value, LinkText.PlainOf)
                    : match.Groups["emoji"].Success ? EmojiCodes.Find(match.Groups["emoji"].Value) ?? match.Value
                    : match.Value)
        );

    private string Convert(string text) => Tokens().Replace(text, match => Convert(match, text));

    private string Convert(Match match, string text)
    {
        if (match.Groups["block"] is { Success: true } block)
        {
            var end = match.Index + match.Length;
            var before = match.Index > 0 && text[match.Index - 1] != '\n' ? "\n" : "";
            var after = end < text.Length && text[end] != '\n' ? "\n" : "";
            return $"{before}```\n{InCode(block.Value).Trim('\n')}\n```{after}";
        }

        return match.Value[0] switch
        {
            '`' => Mark(Style.Code, InCode(match.Value[1..^1])),
            '<' => TagOf(match.Groups["tag"].Value, Link),
            ':' => EmojiCodes.Find(match.Groups["emoji"].Value) ?? match.Value,
            '*' => Mark(Style.Bold, Convert(match.Value[1..^1])),
            '_' => Mark(Style.Italic, Convert(match.Value[1..^1])),
            '~' => Mark(Style.Strike, Convert(match.Value[1..^1])),
            '&' => "> ",
            _ => "- ",
        };
    }

    private string InCode(string code) =>
        Tags().Replace(code, tag => TagOf(tag.Groups["tag"].Value, (label, url) => label ?? url));

    private string TagOf(string tag, Func<string?, string, string> linkOf)
    {
        var parts = tag.Split('|', 2, StringSplitOptions.TrimEntries);
        var label = parts is [_, { Length: > 0 } given] ? given : null;
        return parts[0] switch
        {
            ['@', .. var user] => $"@{names.GetValueOrDefault(user) ?? label ?? user}",
            ['#', .. var channel] => $"#{names.GetValueOrDefault(channel) ?? label ?? channel}",
            "!here" or "!channel" or "!everyone" => $"@{parts[0][1..]}",
            ['!', .. var special] => label ?? $"@{special.Split('^')[^1]}",
            var url => linkOf(label, url),
        };
    }

    /// <summary>Three signs quote the rest of a message.</summary>
    [GeneratedRegex(@"\A&gt;&gt;&gt;(?:(?!```)[\s\S])*\z")]
    private static partial Regex LongQuote();

    [GeneratedRegex(Tag, RegexOptions.ExplicitCapture)]
    private static partial Regex Tags();

    [GeneratedRegex(
        $$"""
            ```(?<block>(?s:.+?))```
            | `[^`\n]+`
            | {{Tag}}
            | (?!(?<=\d):\d+:\d):(?<emoji>[a-z0-9_+'-]{1,80}(?:::skin-tone-[2-6])?):
            | (?<![\w*])\*(?=[^\s*])[^*\n`]*(?<=\S)\*(?![\w*])
            | (?<![\w\\])_(?=[^\s_])(?:[^_\n`<:]|<[@\#][\w.-]+>)*(?<=\S)_(?!\w)
            | (?<![\w~])~(?=[^\s~])[^~\n`]*(?<=\S)~(?![\w~])
            | ^(?:&gt;){1,3}[ ]?
            | (?<=^[ ]{0,20})[•◦▪]\ufe0e?[ ]
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Tokens();
}
