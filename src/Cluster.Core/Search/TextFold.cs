using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Search;

/// <summary>Removes the differences that a search ignores: case, width, accents and ligatures.</summary>
/// <remarks>
/// Each character is folded by itself, so a part of a text folds to a part of the folded text. The index stores the result: a change here
/// needs a migration that empties it. .NET's own normalization does nothing with invariant globalization.
/// </remarks>
internal static class TextFold
{
    /// <summary>The half-width forms U+FF61 to U+FF9F, in full width.</summary>
    private const string Kana = "。「」、・ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン\u3099\u309a";

    private static readonly string?[] s_known = new string?[char.MaxValue + 1];

    /// <summary>All white space becomes a space. Kana keep their voicing marks, as separate characters.</summary>
    public static string Of(string text)
    {
        if (Ascii.IsValid(text) && !text.AsSpan().ContainsAnyInRange('\t', '\r')) return text.ToLowerInvariant();
        var folded = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes()) folded.Append(rune.IsBmp ? s_known[rune.Value] ??= Of(rune) : Of(rune));
        return folded.ToString();
    }

    /// <summary>Whether a folded text has a folded word. ミス is not in ミズ.</summary>
    public static bool Contains(ReadOnlySpan<char> text, string word)
    {
        for (var at = text.IndexOf(word); at >= 0; text = text[(at + 1)..], at = text.IndexOf(word))
        {
            if (text[(at + word.Length)..] is not ['\u3099' or '\u309a', ..]) return true;
        }

        return false;
    }

    /// <summary>The usual form of what Japanese input methods type in full or half width. The case stays.</summary>
    public static char UsualWidth(char c) => c switch
    {
        '\u3000' => ' ',
        >= '\uff01' and <= '\uff5e' => (char)(c - 0xfee0),
        >= '\uff61' and <= '\uff9f' => Kana[c - 0xff61],
        _ => c,
    };

    private static string Of(Rune rune) =>
        string.Concat(ENSNormalize.NF.NFD(Rune.ToUpperInvariant(rune).ToString()).EnumerateRunes().Select(part => Plain(Rune.ToLowerInvariant(part))));

    private static string Plain(Rune rune) => rune.Value switch
    {
        (>= 0x300 and <= 0x36f) or (>= 0xfe00 and <= 0xfe0f) => "", // Accents and variation selectors.
        >= 0xff01 and <= 0xff9f => char.ToLowerInvariant(UsualWidth((char)rune.Value)).ToString(),
        '゛' => "\u3099",
        '゜' => "\u309a",
        'ß' => "ss",
        'æ' => "ae",
        'œ' => "oe",
        'ø' => "o",
        'ł' => "l",
        'đ' => "d",
        'ı' or 'İ' => "i",
        'ſ' => "s",
        'ﬀ' => "ff",
        'ﬁ' => "fi",
        'ﬂ' => "fl",
        '’' or '‘' => "'",
        _ when Rune.IsWhiteSpace(rune) => " ",
        _ when Rune.GetUnicodeCategory(rune) == UnicodeCategory.Format => "",
        _ => rune.ToString(),
    };
}
