using System.Text;
using System.Text.RegularExpressions;

namespace ActorCluster.Backups;

/// <summary>
/// Decodes a <c>bytea</c> column of a PostgreSQL dump. The server's <c>bytea_output</c> setting decides whether it is
/// in the hex or the escape format.
/// </summary>
internal static partial class ByteaText
{
    private const string HexPrefix = @"\\x";

    /// <param name="column">The column's text as <c>COPY</c> writes it, with each backslash doubled.</param>
    public static byte[] Decode(string column) =>
        column.StartsWith(HexPrefix, StringComparison.Ordinal)
            ? Convert.FromHexString(column.AsSpan(HexPrefix.Length))
            : Encoding.Latin1.GetBytes(Escape().Replace(column, CharacterOf));

    private static string CharacterOf(Match escape) =>
        escape.Groups[1].Success ? ((char)Convert.ToByte(escape.Groups[1].Value, 8)).ToString() : @"\";

    [GeneratedRegex(@"\\\\(?:([0-3][0-7][0-7])|\\\\)")]
    private static partial Regex Escape();
}
