using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Computes the skeleton of a name: the name without case, accents and punctuation, and with confusable characters
/// replaced. Two names with the same skeleton look alike.
/// </summary>
internal static class Skeleton
{
    /// <summary>
    /// Pairs of a lowercase letter or digit and the character that it can be mistaken for. It is enough if the
    /// uppercase forms look alike: Cyrillic В looks like Latin B, so в maps to b.
    /// </summary>
    private const string LookAlikes =
        "0o1lil"
        // Latin
        + "ıløoħhđdłlɑaɡg"
        // Cyrillic
        + "аaвbеeкkмmнhоoрpсcтtуyхxѕsіlјjһhӏlԁdԛqԝwз3"
        // Greek
        + "αaβbεeζzηhιlκkμmνnοoρpςστtυyχx";

    private static readonly Dictionary<char, char> s_lookAlikes = LookAlikes
        .Chunk(2)
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>Returns the skeleton, which is empty for a name without letters or digits.</summary>
    public static string Of(string name)
    {
        var skeleton = new StringBuilder(name.Length);
        var usualWidth = string.Concat(name.Select(Width.Normalize));
        var decomposed = string.Concat(usualWidth.Select(Decompose));
        foreach (var rune in decomposed.EnumerateRunes())
        {
            var category = Rune.GetUnicodeCategory(rune);
            if (category == UnicodeCategory.DecimalDigitNumber)
                Add((char)('0' + (int)Rune.GetNumericValue(rune)));
            else if (rune.Value is 'ß' or 'ẞ')
                skeleton.Append("ss");
            else if (Rune.IsLetter(rune) && rune.IsBmp)
                Add((char)Rune.ToLowerInvariant(rune).Value);
            else if (Rune.IsLetter(rune))
                skeleton.Append(Rune.ToLowerInvariant(rune));
            else if (
                rune.Value == '@'
                || (
                    category is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark
                    && rune.Value is < 0x300 or > 0x36F
                )
            )
                skeleton.Append(rune); // Accents (U+0300 to U+036F) are dropped. Marks such as Indic vowels are kept.
        }
        return skeleton.ToString();

        void Add(char c) => skeleton.Append(s_lookAlikes.GetValueOrDefault(c, c));
    }

    /// <summary>
    /// Separates a letter from its marks. Accounts are found by their stored skeletons, which have Tibetan, Balinese,
    /// Hangul and the characters beyond the basic plane whole.
    /// </summary>
    private static string Decompose(char c) =>
        c is < '\u00c0' or (>= '\u0f00' and <= '\u0fff') or (>= '\u1b00' and <= '\u1b7f') or >= '\uac00'
            ? $"{c}"
            : ENSNormalize.NF.NFD($"{c}");
}
