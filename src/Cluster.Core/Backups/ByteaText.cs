using System.Text;
using System.Text.RegularExpressions;

namespace ActorCluster.Backups;

/// <summary>Reads a <c>bytea</c> column of a dump. Its form depends on the server's <c>bytea_output</c>.</summary>
internal static partial class ByteaText
{
    private const string HexPrefix = @"\\x";

    /// <param name="column">As <c>COPY</c> writes it, with each backslash doubled.</param>
    public static byte[] Decode(string column) =>
        column.StartsWith(HexPrefix, StringComparison.Ordinal)
            ? Convert.FromHexString(column.AsSpan(HexPrefix.Length))
            : Encoding.Latin1.GetBytes(Escape().Replace(column, CharacterOf));

    private static string CharacterOf(Match escape) =>
        escape.Groups[1].Success ? ((char)Convert.ToByte(escape.Groups[1].Value, 8)).ToString() : @"\";

    [GeneratedRegex(@"\\\\(?:([0-3][0-7][0-7])|\\\\)")]
    private static partial Regex Escape();
}
