using System.Text.RegularExpressions;

namespace ActorCluster.Cli.History;

/// <summary>Writes links in the forms that the chat elements show as links. Pure.</summary>
internal static partial class LinkText
{
    /// <summary>
    /// The elements reject a label that looks like an address, as a file's name does, or is mere punctuation.
    /// </summary>
    public static string Of(string? label, string url) => Of(label, url, isFormatted: true);

    /// <summary>For a text that is shown without Markdown.</summary>
    public static string PlainOf(string? label, string url) => Of(label, url, isFormatted: false);

    private static string Of(string? label, string url, bool isFormatted)
    {
        var address = url.Split(':', 2)[^1].TrimStart('/');
        var isWeb = url.StartsWith("http", StringComparison.Ordinal);
        var target = url.Replace(" ", "%20", StringComparison.Ordinal);

        // The elements would take such a last character for the end of an emphasis.
        if (isWeb && target[^1] is '_' or '*' or '~')
            target = $"{target[..^1]}%{(int)target[^1]:X2}";
        if (url == $"http://{label}" && !label!.Contains('/', StringComparison.Ordinal))
            return isFormatted ? MarkedText.Escape(label) : label; // Slack makes links of words such as setup.py.
        if (string.IsNullOrWhiteSpace(label) || label == url || label == address)
            return isWeb ? target : label ?? (url.Contains("://", StringComparison.Ordinal) ? url : address);
        if (isWeb && IsShortFor(label, address))
            return target;
        return
            !isFormatted
            || RejectedLabel().IsMatch(label)
            || !(isWeb || url.StartsWith("mailto:", StringComparison.Ordinal))
            ? $"{(isFormatted ? MarkedText.Escape(label) : label)}: {target}"
            : $"[{MarkedText.Escape(label.Replace('[', '(').Replace(']', ')'))}]({WithoutParentheses(target)})";
    }

    private static string WithoutParentheses(string url) =>
        url.Replace("(", "%28", StringComparison.Ordinal).Replace(")", "%29", StringComparison.Ordinal);

    private static bool IsShortFor(string label, string address) =>
        label.Split('…') is [{ Length: > 0 } start, _, ..]
        && address.Contains(start.Split("://")[^1], StringComparison.Ordinal);

    [GeneratedRegex(@"://|[\p{L}\p{N}]\.\p{L}{2}|^[\p{P}\p{Z}]*$")]
    private static partial Regex RejectedLabel();
}
