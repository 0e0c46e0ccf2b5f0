using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Sample.SignIn;

/// <summary>Validates and normalizes account names.</summary>
internal static class AccountName
{
    /// <summary>
    /// The maximum length in UTF-16 code units. A name of this length never exceeds the cluster's limit for user ids.
    /// </summary>
    public const int CharactersMax = 64;

    /// <summary>
    /// The maximum number of combining marks on one letter. More would overlap the lines above and below.
    /// </summary>
    private const int MarksMax = 4;

    /// <summary>
    /// The allowed punctuation. It excludes '@', which is reserved for users of an OpenID provider or a proxy.
    /// </summary>
    private const string AllowedPunctuation = " .-_'’·・";

    /// <summary>
    /// The forbidden letters and marks, as hexadecimal ranges of code points. They are invisible or are variants of
    /// other characters, such as ﬁ, Ａ, 𝐀, Hangul jamo and variation selectors.
    /// </summary>
    private const string ForbiddenRangeList =
        "AA B5 BA 132-133 13F-140 149 17F 1C4-1CC 1F1-1F3 2B0-2B8 2E0-2E4 340-344 34F 374 37A 3D0-3D6 3F0-3F9 10FC "
        + "1100-11FF 17B4-17B5 180B-180F 1D2C-1D6A 1D78 1D9B-1DBF 1E9A-1E9B 1F71 1F73 1F75 "
        + "1F77 1F79 1F7B 1F7D 1FBB 1FBE 1FC9 1FCB 1FD3 1FDB 1FE3 1FEB 1FF9 1FFB 2071-209C 2102-2149 2C7C-2C7D 2D6F "
        + "309F 30FF 3131-318E A69C-A69D A770 A7F2-A7F9 A960-A97F AB5C-AB69 D7B0-D7FF F900-FA0D "
        + "FA10 FA12 FA15-FA1E FA20 FA22 FA25-FA26 FA2A-FDFF FE00-FE0F FE70-FFDC 10781-107BA 1D400-1D7FF "
        + "1EE00-1EEFF 2F800-2FA1F E0100-E01EF";

    private static readonly (int First, int Last)[] s_forbiddenRanges =
    [
        .. ForbiddenRangeList.Split(' ').Select(ParseRange),
    ];

    /// <summary>
    /// Returns the normalized name and a null error, or an empty name and a sentence that explains why the text is
    /// invalid.
    /// </summary>
    public static (string Name, string? Fault) Parse(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return ("", "Give a name.");
        // Reject a very long text before normalizing it. The limit is generous, because composing letters and marks
        // shortens the text.
        if (text.Length > 4 * CharactersMax)
            return ("", $"The name is too long; {CharactersMax} characters are allowed.");
        var name = ENSNormalize.NF.NFC(string.Concat(text.Select(Width.Normalize)));
        if (name.Length > CharactersMax)
            return (
                "",
                $"The name has {name.Length} characters; {CharactersMax} are allowed. Some letters count as two."
            );
        if (name[0] == ' ' || name[^1] == ' ')
            return ("", "The name begins or ends with a space; leave it out.");
        var marks = MarksMax; // Starting at the limit rejects a mark that does not follow a letter.
        foreach (var rune in name.EnumerateRunes())
        {
            var isMark = IsMark(rune);
            var isAllowedKind =
                isMark
                || Rune.IsLetter(rune)
                || Rune.GetUnicodeCategory(rune) == UnicodeCategory.DecimalDigitNumber
                || AllowedPunctuation.Contains(rune.ToString(), StringComparison.Ordinal);
            if (!isAllowedKind || IsInForbiddenRange(rune.Value))
                return ("", $"{DescribeForbidden(rune)} Use letters, digits, spaces and . - _ '");
            if (isMark)
                marks++;
            else
                marks = Rune.IsLetter(rune) ? 0 : MarksMax;
            if (isMark && marks > MarksMax)
                return (
                    "",
                    "The name has accents or other combining marks without a letter, or too many on one letter; "
                        + "leave them out."
                );
        }
        return Skeleton.Of(name).Length == 0 ? ("", "The name has no letter and no digit; add one.") : (name, null);
    }

    /// <summary>
    /// Returns the error for a forbidden character. It includes the code point if the character may be invisible or may
    /// look like an allowed one.
    /// </summary>
    private static string DescribeForbidden(Rune rune)
    {
        if (rune.Value == '@')
            return "A name cannot have '@', so do not use an email address.";
        if (Rune.IsPunctuation(rune) || Rune.IsSymbol(rune))
            return $"A name cannot have '{rune}'{(rune.IsAscii ? "" : $" (U+{rune.Value:X4})")}.";
        return $"A name cannot have the character U+{rune.Value:X4}.";
    }

    private static bool IsMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    private static bool IsInForbiddenRange(int code) =>
        code >= s_forbiddenRanges[0].First
        && Array.Exists(s_forbiddenRanges, range => range.First <= code && code <= range.Last);

    private static (int First, int Last) ParseRange(string text)
    {
        var ends = text.Split('-');
        return (Convert.ToInt32(ends[0], 16), Convert.ToInt32(ends[^1], 16));
    }
}
