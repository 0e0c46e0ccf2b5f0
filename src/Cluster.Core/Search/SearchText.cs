using System.Text;
using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>What a user typed into a search field. It has no syntax: each word must occur somewhere in a text, also inside a longer word.</summary>
internal sealed class SearchText(string typed)
{
    public const int CharactersMax = 100;

    /// <summary>Folded; none if there is nothing but space and characters that are ignored.</summary>
    public string[] Words { get; } =
    [.. TextFold.Of(typed).Split(' ', StringSplitOptions.RemoveEmptyEntries).Distinct()];

    /// <summary>What is searched of a message: its text and the names of its files.</summary>
    public static string Of(SaidEvent said) =>
        said.Files.Count == 0 ? said.Text : string.Join('\n', [said.Text, .. said.Files.Select(file => file.Name)]);

    /// <summary>A search without words is looked for as it was typed, so the empty one matches every text.</summary>
    public bool IsIn(string text)
    {
        if (Words.Length == 0)
            return text.Contains(typed, StringComparison.Ordinal);

        // Most texts need no folded copy. Only for ASCII does every runtime ignore case in the same way.
        var folded = Ascii.IsValid(text) ? null : TextFold.Of(text);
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
}
