using System.Globalization;
using System.Text;

namespace ActorCluster.Sample.SignIn;

/// <summary>What people may call themselves.</summary>
internal static class AccountName
{
    /// <summary>As the cluster counts them, in UTF-16 code units: no name has more, however people count.</summary>
    public const int CharactersMax = 64;

    /// <summary>Marks on one letter. More of them would cover the lines above and below.</summary>
    private const int MarksMax = 4;

    /// <summary>Not '@': it stands in the names of people whom somebody else signs in.</summary>
    private const string Others = " .-_'’·・";

    /// <summary>Letters and marks that only stand for others or cannot be seen, as ranges of code points: ﬁ, Ａ, 𝐀, the parts of Korean letters, variation selectors.</summary>
    private const string Doubles =
        "AA B5 BA 132-133 13F-140 149 17F 1C4-1CC 1F1-1F3 2B0-2B8 2E0-2E4 340-344 34F 374 37A 3D0-3D6 3F0-3F9 10FC 1100-11FF 17B4-17B5 180B-180F 1D2C-1D6A 1D78 1D9B-1DBF 1E9A-1E9B 1F71 1F73 1F75 "
        + "1F77 1F79 1F7B 1F7D 1FBB 1FBE 1FC9 1FCB 1FD3 1FDB 1FE3 1FEB 1FF9 1FFB 2071-209C 2102-2149 2C7C-2C7D 2D6F 309F 30FF 3131-318E A69C-A69D A770 A7F2-A7F9 A960-A97F AB5C-AB69 D7B0-D7FF F900-FA0D "
        + "FA10 FA12 FA15-FA1E FA20 FA22 FA25-FA26 FA2A-FDFF FE00-FE0F FE70-FFDC 10781-107BA 1D400-1D7FF 1EE00-1EEFF 2F800-2FA1F E0100-E01EF";

    private static readonly (int First, int Last)[] s_doubles = [.. Doubles.Split(' ').Select(RangeOf)];

    /// <summary>The name in its one spelling, or a sentence that says what is wrong with it.</summary>
    public static (string Name, string? Fault) Read(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return ("", "Give a name.");
        if (text.Length > 4 * CharactersMax)
            return ("", $"The name is too long; {CharactersMax} characters are allowed.");
        var name = Composition.Compose(string.Concat(text.Select(Width.Usual)));
        if (name.Length > CharactersMax)
            return (
                "",
                $"The name has {name.Length} characters; {CharactersMax} are allowed. Some letters count as two."
            );
        if (name[0] == ' ' || name[^1] == ' ')
            return ("", "The name begins or ends with a space; leave it out.");
        var marks = MarksMax; // A mark needs a letter.
        foreach (var rune in name.EnumerateRunes())
        {
            var isMark = IsMark(rune);
            if (
                !(
                    isMark
                    || Rune.IsLetter(rune)
                    || Rune.GetUnicodeCategory(rune) == UnicodeCategory.DecimalDigitNumber
                    || Others.Contains(rune.ToString(), StringComparison.Ordinal)
                ) || IsDouble(rune.Value)
            )
                return ("", $"{Forbidden(rune)} Use letters, digits, spaces and . - _ '");
            marks =
                isMark ? marks + 1
                : Rune.IsLetter(rune) ? 0
                : MarksMax;
            if (isMark && marks > MarksMax)
                return ("", "The name has marks without a letter, or too many on one; leave them out.");
        }
        return Skeleton.Of(name).Length == 0 ? ("", "The name has no letter and no digit; add one.") : (name, null);
    }

    /// <summary>A character that may be invisible, or look like a legal one, is named by its code.</summary>
    private static string Forbidden(Rune rune) =>
        rune.Value == '@' ? "A name cannot have '@', so a mail address cannot be one."
        : Rune.IsPunctuation(rune) || Rune.IsSymbol(rune)
            ? $"A name cannot have '{rune}'{(rune.IsAscii ? "" : $" (U+{rune.Value:X4})")}."
        : $"A name cannot have the character U+{rune.Value:X4}.";

    private static bool IsMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    private static bool IsDouble(int code) =>
        code >= s_doubles[0].First && Array.Exists(s_doubles, range => range.First <= code && code <= range.Last);

    private static (int First, int Last) RangeOf(string text)
    {
        var ends = text.Split('-');
        return (Convert.ToInt32(ends[0], 16), Convert.ToInt32(ends[^1], 16));
    }
}
