using System.Globalization;
using System.Text;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The word boundaries at which a mention may begin and end, in a text that <see cref="MentionNames"/> has folded.
/// Pure.
/// </summary>
internal static class WordBoundaries
{
    /// <summary>
    /// Before a letter or digit, these characters continue a name, an email address or a package name.
    /// </summary>
    private const string Joiners = "-./@\u2010\u2011\u200c\u200d";

    /// <summary>
    /// Returns whether the character at index <paramref name="sign"/> begins a word. The at sign of an email address
    /// does not.
    /// </summary>
    public static bool IsStart(string text, int sign)
    {
        var before = text.AsSpan(0, sign);
        while (!before.IsEmpty)
        {
            Rune.DecodeLastFromUtf16(before, out var last, out var length);
            if (!IsCombiningMark(last) && last.Value != '_')
                return !IsOfSpacedWord(last);
            before = before[..^length];
        }

        return true;
    }

    /// <summary>
    /// Returns whether the name between an at sign and <paramref name="end"/> is complete, and not just the beginning
    /// of a longer one.
    /// </summary>
    public static bool IsEnd(string text, int sign, int end)
    {
        var rest = text.AsSpan(end);
        var next = First(rest);
        if (IsCombiningMark(next))
            return false;
        if (next.Value == '_')
            return IsEmphasised(text, sign) && !IsOfSpacedWord(First(rest.TrimStart('_')));
        if (next.IsBmp && Joiners.Contains((char)next.Value, StringComparison.Ordinal))
            return !IsOfSpacedWord(First(rest[1..]));
        if (!Rune.IsLetterOrDigit(next))
            return true;

        Rune.DecodeLastFromUtf16(text.AsSpan(0, end), out var last, out _);
        if (Rune.IsDigit(next) || (IsKatakana(last) && IsKatakana(next)))
            return false;
        return IsUnspaced(last) || IsUnspaced(next);
    }

    /// <summary>
    /// Returns whether an earlier underscore at the beginning of a word has opened Markdown emphasis. Otherwise an
    /// underscore is part of the name.
    /// </summary>
    private static bool IsEmphasised(string text, int sign)
    {
        for (var at = sign - 1; at >= 0 && text[at] != '\n'; at--)
        {
            if (text[at] == '_' && (at == 0 || text[at - 1] != '_'))
                return IsStart(text, at);
        }

        return false;
    }

    private static Rune First(ReadOnlySpan<char> text)
    {
        Rune.DecodeFromUtf16(text, out var first, out _);
        return first;
    }

    private static bool IsCombiningMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.SpacingCombiningMark
                or UnicodeCategory.EnclosingMark;

    /// <summary>Returns whether a character is a letter or digit of a script that separates words by spaces.</summary>
    private static bool IsOfSpacedWord(Rune rune) => Rune.IsLetterOrDigit(rune) && !IsUnspaced(rune);

    private static bool IsKatakana(Rune rune) => rune.Value is (>= 0x30A1 and <= 0x30FA) or 0x30FC;

    /// <summary>Returns whether a character belongs to a script that puts no space after a name.</summary>
    private static bool IsUnspaced(Rune rune) =>
        rune.Value
            is (>= 0x0E00 and <= 0x109F) // Thai, Lao, Tibetan, Myanmar
                or (>= 0x1780 and <= 0x17FF) // Khmer
                or (>= 0x3000 and <= 0x9FFF) // Kana, Bopomofo, Han
                or (>= 0xAC00 and <= 0xD7FF) // Hangul, whose particles are attached
                or (>= 0xF900 and <= 0xFAFF)
                or (>= 0x20000 and <= 0x3FFFF) // More Han
                or (>= 0xFF66 and <= 0xFF9F); // Half-width kana
}
