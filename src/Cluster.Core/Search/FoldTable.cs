using System.Globalization;

namespace ActorCluster.Search;

/// <summary>Reads <c>TextFold.txt</c>, which <c>build/text-fold.mjs</c> generates from Unicode's data.</summary>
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
            var codes = Array.ConvertAll(fields[1..], CodeOf);
            if (fields[0] == "pair")
                _pairs.Add((codes[0], codes[1]));
            else
                Add(fields[0], codes);
        }
    }

    /// <summary>Loaded when the first text is not ASCII.</summary>
    public static FoldTable Shared { get; } = new();

    /// <summary>What a code point folds to; null if it stays.</summary>
    public string? this[int code] => code <= char.MaxValue ? _basic[code] : _supplementary.GetValueOrDefault(code);

    /// <summary>Whether two folded code points are the halves of one letter, such as a Tamil vowel sign.</summary>
    public bool IsPair(int first, int second) => _pairs.Contains((first, second));

    private static int CodeOf(string hex) => int.Parse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    private void Add(string range, int[] codes)
    {
        var ends = Array.ConvertAll(range.TrimEnd('+').Split('-'), CodeOf);
        var same = string.Concat(Array.ConvertAll(codes, char.ConvertFromUtf32));
        for (var code = ends[0]; code <= ends[^1]; code++)
        {
            var target = range.EndsWith('+') ? char.ConvertFromUtf32(codes[0] + code - ends[0]) : same;
            if (code <= char.MaxValue)
                _basic[code] = target;
            else
                _supplementary[code] = target;
        }
    }
}
