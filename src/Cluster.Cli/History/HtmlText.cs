using System.Net;
using System.Text.RegularExpressions;
using static ActorCluster.Cli.History.MarkedText;

namespace ActorCluster.Cli.History;

/// <summary>Converts HTML to the Markdown of ActorCluster, which has no pictures. Pure.</summary>
internal static partial class HtmlText
{
    /// <summary>
    /// Punctuation is moved by this much, into a private range of Unicode, while the library runs. It would escape it.
    /// </summary>
    private const int Hidden = 0xf700;

    private static readonly ReverseMarkdown.Converter s_html = new(
        new ReverseMarkdown.Config
        {
            GithubFlavored = true,
            Tags = { Unknown = ReverseMarkdown.Config.UnknownTagsOption.Bypass },
            Formatting = { RemoveComments = true },
        }
    );

    public static string ToMarkdown(string html)
    {
        var isPreformatted = false;
        var masked = Tokens()
            .Replace(html, token => token.Groups["tag"].Success ? TagOf(token) : HiddenOf(token.Value));
        var linked = WrittenLink()
            .Replace(s_html.Convert(masked).Trim(), link =>
            {
                var (label, url) = (Reveal(link.Groups["label"].Value), link.Groups["url"].Value);
                return link.Value[0] == '!' && !url.StartsWith("http", StringComparison.Ordinal)
                    ? "(A picture, which the export lacks)"
                    : Link(label, url);
            });
        return MarkedText.ToMarkdown(Reveal(linked), hasHeadings: true);

        // The library would write emphasis also where the elements do not show it.
        string TagOf(Match tag)
        {
            var (name, isEnd) = (tag.Groups["name"].Value.ToLowerInvariant(), tag.Value[1] == '/');
            isPreformatted = name == "pre" ? !isEnd : isPreformatted;
            if (StyleOf(name) is { } style)
                return isPreformatted ? tag.Value : $"{(isEnd ? EndOf(style) : StartOf(style))}";
            if (name == "emoji" || IsOfType("Emoji"))
                return HiddenOf(Alternative().Match(tag.Value).Groups["text"].Value);
            return (name == "msft-mention" && !isEnd) || IsOfType("Mention") ? tag.Value + HiddenOf("@") : tag.Value;

            bool IsOfType(string type) => tag.Value.Contains($"schema.skype.com/{type}", StringComparison.Ordinal);
        }
    }

    private static Style? StyleOf(string tag) =>
        tag switch
        {
            "b" or "strong" => Style.Bold,
            "i" or "em" => Style.Italic,
            "s" or "del" or "strike" => Style.Strike,
            "code" => Style.Code,
            _ => null,
        };

    private static string HiddenOf(string html) => string.Concat(WebUtility.HtmlDecode(html).Select(Hide));

    private static bool IsPunctuation(int c) => c is > ' ' and <= '~' && !char.IsAsciiLetterOrDigit((char)c);

    private static char Hide(char c) => IsPunctuation(c) ? (char)(c + Hidden) : c;

    private static string Reveal(string text) =>
        string.Concat(text.Select(c => IsPunctuation(c - Hidden) ? (char)(c - Hidden) : c));

    [GeneratedRegex(
        """(?<tag><(?=[a-zA-Z/!])/?(?<name>(?>[\w-]*))(?>"[^"<]*"|'[^'<]*'|[^<>])*>)|&#?\w+;|[!-/:-@\[-`{-~]"""
    )]
    private static partial Regex Tokens();

    [GeneratedRegex("""\salt=(["'])(?<text>.*?)\1""")]
    private static partial Regex Alternative();

    [GeneratedRegex("""!?\[(?<label>[^\[\]\n]*)\]\((?<url>[^\s()]*)(?: "[^"\n]*")?\)""")]
    private static partial Regex WrittenLink();
}
