using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Rooms;

/// <summary>Brings names that look alike to one form: composed characters, no outer spaces, nothing that cannot be seen.</summary>
/// <remarks>.NET's own normalization changes nothing in a program with invariant globalization, and names must mean the same on every node.</remarks>
internal static class NameForm
{
    /// <summary>The name in that form; empty where there is nothing to see in it.</summary>
    /// <param name="name">Without control characters and halves of surrogate pairs.</param>
    public static string Of(string name)
    {
        if (IsPlain(name))
            return name;
        var kept = new StringBuilder(name.Length);
        foreach (var character in name)
        {
            if (char.IsWhiteSpace(character) || character == '\u2800')
            {
                if (kept.Length > 0 && kept[^1] != ' ')
                    kept.Append(' ');
            }
            else if (
                !IsInvisible(character)
                && (character is < '\ufe00' or > '\ufe0f' || (kept.Length > 0 && IsOfEmoji(kept[^1])))
            )
                kept.Append(character);
        }
        var text = kept.ToString().Trim(' ', '\u200c', '\u200d');
        return text.Any(IsSeen) ? ENSNormalize.NF.NFC(text) : "";
    }

    /// <summary>The usual name needs no look at each of its characters' properties.</summary>
    private static bool IsPlain(string name)
    {
        if (name.Length == 0 || name[0] == ' ' || name[^1] == ' ' || name.Contains("  ", StringComparison.Ordinal))
            return false;
        foreach (var character in name)
            if (character is < ' ' or > '~')
                return false;
        return true;
    }

    /// <summary>But for joiners, which some scripts and emoji need.</summary>
    private static bool IsInvisible(char character) =>
        character is '\u034f' or '\u115f' or '\u1160' or '\u3164' or '\uffa0'
        || (
            character is not ('\u200c' or '\u200d')
            && CharUnicodeInfo.GetUnicodeCategory(character) == UnicodeCategory.Format
        );

    /// <summary>Behind it a variation selector makes a difference.</summary>
    private static bool IsOfEmoji(char character) =>
        character is (>= '0' and <= '9') or '#' or '*'
        || char.IsSurrogate(character)
        || CharUnicodeInfo.GetUnicodeCategory(character) is UnicodeCategory.OtherSymbol or UnicodeCategory.MathSymbol;

    private static bool IsSeen(char character) =>
        character is not (' ' or '\u200c' or '\u200d')
        && CharUnicodeInfo.GetUnicodeCategory(character)
            is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark);
}
