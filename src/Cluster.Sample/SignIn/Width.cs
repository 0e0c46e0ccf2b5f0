namespace ActorCluster.Sample.SignIn;

/// <summary>The full and half widths that Japanese input methods type. Stored names and skeletons depend on this.</summary>
internal static class Width
{
    /// <summary>The half-width forms U+FF61 to U+FF9F, in full width.</summary>
    private const string Kana =
        "。「」、・ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン\u3099\u309a";

    /// <summary>A character in its usual width. The case stays.</summary>
    public static char Usual(char c) =>
        c switch
        {
            '\u3000' => ' ',
            >= '\uff01' and <= '\uff5e' => (char)(c - 0xfee0),
            >= '\uff61' and <= '\uff9f' => Kana[c - 0xff61],
            _ => c,
        };
}
