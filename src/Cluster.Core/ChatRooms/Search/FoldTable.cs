using System.Globalization;

namespace ActorCluster.Search;

/// <summary>
/// The character mappings of <see cref="TextFold"/>. They are read from <c>TextFold.txt</c>, which
/// <c>build/text-fold.mjs</c> generates from the Unicode data.
/// </summary>
internal sealed class FoldTable
{
    public const string Resource = "ActorCluster.Search.TextFold.txt";

    private readonly string?[] _basic = new string?[char.MaxValue + 1];
    private readonly Dictionary<int, string> _supplementary = [];
    private readonly HashSet<(int, int)> _pairs = [];

    private FoldTable()
    {
        using var reader = new StreamReader(typeof(FoldTable).Assembly.GetManifestResourceStream(Resource)!);
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith('#'))
                continue;
            var fields = line.Split(' ');
            var codes = Array.ConvertAll(fields[1..], ParseCodePoint);
            if (fields[0] == "pair")
                _pairs.Add((codes[0], codes[1]));
            else
                Add(fields[0], codes);
        }
    }

    /// <summary>The only instance. It is loaded on first use. Most ASCII texts are folded without it.</summary>
    public static FoldTable Shared { get; } = new();

    /// <summary>Returns the text that a code point folds to, or null if it is unchanged.</summary>
    public string? this[int code] => code <= char.MaxValue ? _basic[code] : _supplementary.GetValueOrDefault(code);

    /// <summary>
    /// Returns whether two folded code points are the two halves of one letter, such as a Tamil vowel sign.
    /// </summary>
    public bool IsPair(int first, int second) => _pairs.Contains((first, second));

    private static int ParseCodePoint(string hex) =>
        int.Parse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    /// <summary>
    /// Maps a code point or a range <c>first-last</c> to the given codes. If the range ends with <c>+</c>, it is mapped
    /// to consecutive code points instead.
    /// </summary>
    private void Add(string range, int[] codes)
    {
        var ends = Array.ConvertAll(range.TrimEnd('+').Split('-'), ParseCodePoint);
        var commonTarget = string.Concat(Array.ConvertAll(codes, char.ConvertFromUtf32));
        for (var code = ends[0]; code <= ends[^1]; code++)
        {
            var target = range.EndsWith('+') ? char.ConvertFromUtf32(codes[0] + code - ends[0]) : commonTarget;
            if (code <= char.MaxValue)
                _basic[code] = target;
            else
                _supplementary[code] = target;
        }
    }
}
