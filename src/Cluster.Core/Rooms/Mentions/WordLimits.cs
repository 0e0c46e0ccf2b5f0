using System.Globalization;
using System.Text;

namespace ActorCluster.Rooms;

/// <summary>Where a mention may begin and end in a folded text. Pure.</summary>
internal static class WordLimits
{
    /// <summary>Before a letter or digit, these continue a name, a mail address or a package's name.</summary>
    private const string Joiners = "-./@\u2010\u2011\u200c\u200d";

    /// <summary>False in a mail address.</summary>
    public static bool IsStart(string text, int sign)
    {
        var before = text.AsSpan(0, sign);
        while (!before.IsEmpty)
        {
            Rune.DecodeLastFromUtf16(before, out var last, out var length);
            if (!IsMark(last) && last.Value != '_')
                return !IsOfSpacedWord(last);
            before = before[..^length];
        }

        return true;
    }

    /// <summary>Whether the name between an at sign and <paramref name="end"/> is not just the beginning of a longer one.</summary>
    public static bool IsEnd(string text, int sign, int end)
    {
        var rest = text.AsSpan(end);
        var next = First(rest);
        if (IsMark(next))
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

    /// <summary>An underscore at the beginning of a word has opened Markdown's emphasis. Otherwise one is part of the name.</summary>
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

    private static bool IsMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.SpacingCombiningMark
                or UnicodeCategory.EnclosingMark;

    private static bool IsOfSpacedWord(Rune rune) => Rune.IsLetterOrDigit(rune) && !IsUnspaced(rune);

    private static bool IsKatakana(Rune rune) => rune.Value is (>= 0x30A1 and <= 0x30FA) or 0x30FC;

    /// <summary>Of a script that puts no space after a name.</summary>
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
