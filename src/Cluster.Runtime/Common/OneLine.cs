using System.Globalization;
using System.Text;

namespace ActorCluster.Common;

/// <summary>Foreign text as any store, log, mail and terminal takes it.</summary>
internal static class OneLine
{
    public static string Of(string text, int lengthMax = 1_000)
    {
        var line = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (line.Length >= lengthMax)
                return line.Append('…').ToString();
            var isObeyed =
                Rune.GetUnicodeCategory(rune)
                is UnicodeCategory.Control
                    or UnicodeCategory.Format
                    or UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator;
            line.Append(isObeyed ? " " : rune.ToString());
        }
        return line.ToString();
    }
}
