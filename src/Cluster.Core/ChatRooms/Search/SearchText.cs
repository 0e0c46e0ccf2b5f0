using System.Text;
using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>
/// The text that a user typed into a search field. It has no syntax: each word must occur somewhere in a message,
/// possibly inside a longer word.
/// </summary>
internal sealed partial class SearchText(string typed)
{
    /// <summary>The maximum length of a search text, in UTF-16 code units.</summary>
    public const int CharactersMax = 100;

    /// <summary>
    /// The distinct words after <see cref="TextFold"/>. Empty if the text has only white space and ignored characters.
    /// </summary>
    public string[] Words { get; } =
    [.. TextFold.Fold(typed).Split(' ', StringSplitOptions.RemoveEmptyEntries).Distinct()];

    /// <summary>
    /// Returns the searchable text of a message: its text, that text without Markdown's escapes, and the names of its
    /// files.
    /// </summary>
    public static string SearchableTextOf(SaidEvent message)
    {
        var text = message.Text.Contains('\\')
            ? $"{message.Text}\n{Escapes().Replace(message.Text, "$1")}"
            : message.Text;
        return message.Files.Count == 0 ? text : string.Join('\n', [text, .. message.Files.Select(file => file.Name)]);
    }

    /// <summary>
    /// Returns whether a text contains all words. A search text without words is matched exactly as typed, so an empty
    /// one matches every text.
    /// </summary>
    public bool IsIn(string text)
    {
        if (Words.Length == 0)
            return text.Contains(typed, StringComparison.Ordinal);

        // An ASCII text needs no folded copy, because a case-insensitive comparison gives the same result. Any other
        // text must be folded, because the case rules beyond ASCII differ between runtimes.
        var folded = Ascii.IsValid(text) ? null : TextFold.Fold(text);
        foreach (var word in Words)
        {
            var isFound = folded is null
                ? Ascii.IsValid(word) && text.Contains(word, StringComparison.OrdinalIgnoreCase)
                : TextFold.Contains(folded, word);
            if (!isFound)
                return false;
        }

        return true;
    }

    [GeneratedRegex(@"\\([!-/:-@\[-`{-~])")]
    private static partial Regex Escapes();
}
