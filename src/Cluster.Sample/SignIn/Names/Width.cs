namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Normalizes the full-width and half-width characters that Japanese input methods produce. Stored names and skeletons
/// depend on this mapping.
/// </summary>
internal static class Width
{
    /// <summary>The half-width forms U+FF61 to U+FF9F, in full width.</summary>
    private const string Kana =
        "。「」、・ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン\u3099\u309a";

    /// <summary>Returns a character in its usual width, without changing its case.</summary>
    public static char Normalize(char c) =>
        c switch
        {
            '\u3000' => ' ',
            >= '\uff01' and <= '\uff5e' => (char)(c - 0xfee0),
            >= '\uff61' and <= '\uff9f' => Kana[c - 0xff61],
            _ => c,
        };
}
