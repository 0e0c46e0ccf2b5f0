using System.Globalization;
using System.Text;

namespace ActorCluster.Sample.SignIn;

/// <summary>What is left of a name when all that is easily overlooked is taken off: two names with the same skeleton look alike.</summary>
internal static class Skeleton
{
    /// <summary>Small letters and digits, each followed by the one that it passes for, in either case: В passes for B, so в for b.</summary>
    private const string LookAlikes =
        "0o1lil"
        + "ıløoħhđdłlɑaɡg"
        + // Latin
        "аaвbеeкkмmнhоoрpсcтtуyхxѕsіlјjһhӏlԁdԛqԝwз3"
        + // Cyrillic
        "αaβbεeζzηhιlκkμmνnοoρpςστtυyχx"; // Greek

    private static readonly Dictionary<char, char> s_lookAlikes = LookAlikes
        .Chunk(2)
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>The skeleton; empty for a name without letters and digits.</summary>
    public static string Of(string name)
    {
        var skeleton = new StringBuilder(name.Length);
        foreach (
            var rune in string.Concat(Composition.TakeApart(string.Concat(name.Select(Width.Usual)))).EnumerateRunes()
        )
        {
            var kind = Rune.GetUnicodeCategory(rune);
            if (kind == UnicodeCategory.DecimalDigitNumber)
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
                    kind is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark
                    && rune.Value is < 0x300 or > 0x36F
                )
            )
                skeleton.Append(rune); // Accents go; vowels of India stay.
        }
        return skeleton.ToString();

        void Add(char c) => skeleton.Append(s_lookAlikes.GetValueOrDefault(c, c));
    }
}
