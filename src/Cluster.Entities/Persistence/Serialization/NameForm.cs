using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Persistence;

/// <summary>
/// Normalizes names, so that names which look alike are equal: composed characters (NFC), no outer or repeated spaces,
/// and no invisible characters.
/// </summary>
/// <remarks>
/// It uses the NFC implementation of ENSNormalize. .NET's own normalization changes nothing in a program with invariant
/// globalization, so the same name could otherwise get different forms on different nodes.
/// </remarks>
internal static class NameForm
{
    private const char BrailleBlank = '\u2800';
    private const char ZeroWidthNonJoiner = '\u200c';
    private const char ZeroWidthJoiner = '\u200d';

    /// <summary>Returns the normal form of a name; empty if the name has no visible character.</summary>
    /// <param name="name">A name without control characters and unpaired surrogates.</param>
    public static string Normalize(string name)
    {
        if (IsPlain(name))
            return name;
        var kept = new StringBuilder(name.Length);
        foreach (var character in name)
        {
            if (char.IsWhiteSpace(character) || character == BrailleBlank)
            {
                if (kept.Length > 0 && kept[^1] != ' ')
                    kept.Append(' ');
            }
            else if (!IsInvisible(character) && (!IsVariationSelector(character) || EndsWithEmoji(kept)))
                kept.Append(character);
        }
        var text = kept.ToString().Trim(' ', ZeroWidthNonJoiner, ZeroWidthJoiner);
        return text.Any(IsVisible) ? ENSNormalize.NF.NFC(text) : "";
    }

    /// <summary>The fast path: printable ASCII with single inner spaces is already normal.</summary>
    private static bool IsPlain(string name)
    {
        if (name.Length == 0 || name[0] == ' ' || name[^1] == ' ' || name.Contains("  ", StringComparison.Ordinal))
            return false;
        foreach (var character in name)
            if (character is < ' ' or > '~')
                return false;
        return true;
    }

    /// <summary>Matches fillers and format characters, except the joiners that some scripts and emoji need.</summary>
    private static bool IsInvisible(char character) =>
        character is '\u034f' or '\u115f' or '\u1160' or '\u3164' or '\uffa0'
        || (
            character is not (ZeroWidthNonJoiner or ZeroWidthJoiner)
            && CharUnicodeInfo.GetUnicodeCategory(character) == UnicodeCategory.Format
        );

    private static bool IsVariationSelector(char character) => character is >= '\ufe00' and <= '\ufe0f';

    private static bool EndsWithEmoji(StringBuilder text) => text.Length > 0 && MayBeEmoji(text[^1]);

    /// <summary>Matches the characters after which a variation selector changes the appearance.</summary>
    private static bool MayBeEmoji(char character) =>
        character is (>= '0' and <= '9') or '#' or '*'
        || char.IsSurrogate(character)
        || CharUnicodeInfo.GetUnicodeCategory(character) is UnicodeCategory.OtherSymbol or UnicodeCategory.MathSymbol;

    private static bool IsVisible(char character) =>
        character is not (' ' or ZeroWidthNonJoiner or ZeroWidthJoiner)
        && CharUnicodeInfo.GetUnicodeCategory(character)
            is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark);
}
