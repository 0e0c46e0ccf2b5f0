using System.Globalization;
using System.Text;

namespace ActorCluster.Common;

/// <summary>Makes untrusted text safe for databases, logs, e-mails and terminals.</summary>
internal static class OneLine
{
    /// <summary>
    /// Replaces control, format and line-break characters with spaces. A text is truncated with an ellipsis once
    /// <paramref name="lengthMax"/> UTF-16 code units are reached, but never inside a surrogate pair.
    /// </summary>
    public static string Sanitize(string text, int lengthMax = 1_000)
    {
        var line = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (line.Length >= lengthMax)
                return line.Append('…').ToString();
            var isControl =
                Rune.GetUnicodeCategory(rune)
                is UnicodeCategory.Control
                    or UnicodeCategory.Format
                    or UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator;
            line.Append(isControl ? " " : rune.ToString());
        }
        return line.ToString();
    }
}
