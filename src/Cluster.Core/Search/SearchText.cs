namespace ActorCluster.Search;

/// <summary>What a user typed into a search field. It has no syntax: each word must occur somewhere in a text, also inside a longer word.</summary>
internal sealed class SearchText(string typed)
{
    public const int CharactersMax = 100;

    /// <summary>Folded; none if there is nothing but space.</summary>
    public string[] Words { get; } = TextFold.Of(typed).Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The empty search matches every text.</summary>
    public bool IsIn(string text)
    {
        if (text.Contains(typed, StringComparison.OrdinalIgnoreCase)) return true;
        var folded = TextFold.Of(text);
        foreach (var word in Words)
        {
            if (!TextFold.Contains(folded, word)) return false;
        }

        return Words.Length > 0;
    }
}
