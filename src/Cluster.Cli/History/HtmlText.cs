using System.Net;
using System.Text.RegularExpressions;

namespace ActorCluster.Cli.History;

/// <summary>Converts HTML to the Markdown of ActorCluster, which has no escapes and no pictures. Pure.</summary>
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
        var masked = Tokens()
            .Replace(html, token =>
                token.Groups["tag"].Success
                    ? token.Value
                    : string.Concat(WebUtility.HtmlDecode(token.Value).Select(Hide))
            );
        var linked = Link()
            .Replace(s_html.Convert(masked).Trim(), link =>
            {
                var (label, url) = (Reveal(link.Groups["label"].Value), link.Groups["url"].Value);
                return link.Value[0] == '!' && !url.StartsWith("http", StringComparison.Ordinal)
                    ? "(A picture, which the export lacks)"
                    : LinkText.Of(label, url);
            });
        return Reveal(linked);
    }

    private static bool IsPunctuation(int c) => c is > ' ' and <= '~' && !char.IsAsciiLetterOrDigit((char)c);

    private static char Hide(char c) => IsPunctuation(c) ? (char)(c + Hidden) : c;

    private static string Reveal(string text) =>
        string.Concat(text.Select(c => IsPunctuation(c - Hidden) ? (char)(c - Hidden) : c));

    [GeneratedRegex("""(?<tag><[a-zA-Z/!](?>"[^"<]*"|'[^'<]*'|[^<>])*>)|&#?\w+;|[!-/:-@\[-`{-~]""")]
    private static partial Regex Tokens();

    [GeneratedRegex("""!?\[(?<label>[^\[\]\n]*)\]\((?<url>[^\s()]*)(?: "[^"\n]*")?\)""")]
    private static partial Regex Link();
}
