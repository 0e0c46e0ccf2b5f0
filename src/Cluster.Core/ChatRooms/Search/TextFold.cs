using System.Text;

namespace ActorCluster.Search;

/// <summary>Removes the differences that a search ignores, such as case, width, accents and ligatures.</summary>
/// <remarks>
/// Each code point is folded independently, so a substring of a text folds to a substring of the folded text. The index
/// stores the result, so a change needs new <see cref="IndexTables"/>. This class must not use the Unicode data of .NET
/// or ICU, which can differ between nodes.
/// </remarks>
internal static class TextFold
{
    // The constants for decomposing a Hangul syllable into its leading consonant, vowel and trailing consonant, from
    // section 3.12 of the Unicode Standard.
    private const int FirstSyllable = 0xac00;
    private const int LastSyllable = 0xd7a3;
    private const int FirstLead = 0x1100;
    private const int FirstVowel = 0x1161;
    private const int NoTrail = 0x11a7;
    private const int Vowels = 21;
    private const int Trails = 28;

    /// <summary>
    /// Folds a text. Each white-space character becomes a space, and voiced kana and Hangul syllables are decomposed.
    /// </summary>
    public static string Fold(string text)
    {
        if (Ascii.IsValid(text) && !text.AsSpan().ContainsAnyInRange('\t', '\r'))
            return text.ToLowerInvariant();
        var table = FoldTable.Shared;
        var folded = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
        {
            if (table[rune.Value] is { } target)
                folded.Append(target);
            else if (rune.Value is >= FirstSyllable and <= LastSyllable)
                AppendJamo(folded, rune.Value - FirstSyllable);
            else if (rune.IsBmp)
                folded.Append((char)rune.Value);
            else
                folded.Append(rune.ToString());
        }

        return folded.ToString();
    }

    /// <summary>
    /// Returns whether a folded text contains a folded word. Folding splits some letters into several code points, and
    /// a match must not end inside such a letter. For example, ミス is not in ミズ, and 가 is not in 강.
    /// </summary>
    public static bool Contains(ReadOnlySpan<char> text, string word)
    {
        for (var at = text.IndexOf(word); at >= 0; at = text.IndexOf(word))
        {
            if (!Continues(word, text[(at + word.Length)..]))
                return true;
            text = text[(at + 1)..];
        }

        return false;
    }

    private static void AppendJamo(StringBuilder folded, int syllable)
    {
        folded.Append((char)(FirstLead + (syllable / (Vowels * Trails))));
        folded.Append((char)(FirstVowel + (syllable / Trails % Vowels)));
        if (syllable % Trails > 0)
            folded.Append((char)(NoTrail + (syllable % Trails)));
    }

    /// <summary>
    /// Returns whether the rest of a text begins with a continuation of the word's last letter or syllable.
    /// </summary>
    private static bool Continues(string word, ReadOnlySpan<char> rest)
    {
        if (rest.IsEmpty || char.IsAscii(rest[0]))
            return false;
        if (rest[0] is '\u3099' or '\u309a')
            return true; // Kana voicing marks
        if (rest[0] is (>= '\u1161' and <= '\u11ff') or (>= '\ud7b0' and <= '\ud7fb'))
            return true; // Hangul vowels and finals
        Rune.DecodeLastFromUtf16(word, out var last, out _);
        Rune.DecodeFromUtf16(rest, out var next, out _);
        return FoldTable.Shared.IsPair(last.Value, next.Value);
    }
}
