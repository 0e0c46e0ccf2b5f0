using System.Text;
using System.Text.RegularExpressions;
using ActorCluster.Hosting;

namespace ActorCluster.Common;

/// <summary>
/// The text of a settings or secret file that another program or an editor has written, in an unknown encoding. The
/// encoding is detected from the bytes. A declaration such as an XML header is not trusted, because an editor may have
/// saved the file in another encoding.
/// </summary>
internal sealed partial record ForeignFile(string Path, string Text)
{
    private const int BytesMax = 1 << 20;
    private const int ShiftJisCodePage = 932;
    private const int WesternCodePage = 1252;

    public bool IsXml =>
        Text.AsSpan().TrimStart().StartsWith('<') || Path.EndsWith(".xml", StringComparison.OrdinalIgnoreCase);

    /// <exception cref="ClusterStartException">The file cannot be read, or is too large.</exception>
    public static ForeignFile Read(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            var bytes = new byte[BytesMax + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return length <= BytesMax
                ? new(path, Decode(bytes[..length]))
                : throw new ClusterStartException($"{path} is larger than 1 MB. Check that it is the intended file.");
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var reason = Directory.Exists(path) ? "it is a folder; give the path of a file." : cause.Message;
            throw new ClusterStartException($"{path} cannot be read: {reason}");
        }
    }

    /// <summary>Decodes UTF-16, UTF-8, Shift JIS or Windows-1252, and normalizes line endings.</summary>
    public static string Decode(byte[] bytes)
    {
        var encoding = DetectEncoding(bytes);
        using var reader = new StreamReader(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd().TrimStart('\uFEFF').TrimEnd('\u001a', '\0').ReplaceLineEndings("\n");
    }

    public static bool IsComment(string line) => line.Trim() is "" or ['#' or '＃' or ';' or '!', ..] or ['/', '/', ..];

    public string DescribePosition(int line, int column) => $"{Path}, line {line}, column {column}";

    public ClusterStartException ErrorAt(int line, int column, string problem) =>
        new(OneLine.Sanitize($"{DescribePosition(line, column)}: {problem}"));

    private static Encoding DetectEncoding(byte[] bytes)
    {
        // In UTF-16, each ASCII character has a zero byte, whose position shows the byte order.
        var zeros = bytes.Index().Where(b => b.Item == 0).ToList();
        if (zeros.Count > bytes.Length / 8)
        {
            var isBigEndian = 2 * zeros.Count(zero => zero.Index % 2 == 0) > zeros.Count;
            return isBigEndian ? Encoding.BigEndianUnicode : Encoding.Unicode;
        }
        if (IsUtf8(bytes))
            return Encoding.UTF8;
        return CodePagesEncodingProvider.Instance.GetEncoding(IsShiftJis(bytes) ? ShiftJisCodePage : WesternCodePage)!;
    }

    /// <summary>
    /// Whether all lines except comments are valid UTF-8. Comments are ignored, because one may have been added with an
    /// editor that uses another encoding.
    /// </summary>
    private static bool IsUtf8(byte[] bytes) =>
        Encoding
            .UTF8.GetString(bytes)
            .Split('\n', '\r')
            .All(line => IsComment(line) || !line.Contains('\uFFFD', StringComparison.Ordinal));

    /// <summary>
    /// Whether the bytes are Japanese text in Shift JIS. Accented Latin letters can decode as rare kanji, so it looks
    /// for kana and common kanji, which begin with bytes that ISO-8859-1 does not use.
    /// </summary>
    private static bool IsShiftJis(byte[] bytes)
    {
        var text = CodePagesEncodingProvider
            .Instance.GetEncoding(
                ShiftJisCodePage,
                EncoderFallback.ReplacementFallback,
                new DecoderReplacementFallback("\uFFFD")
            )!
            .GetString(bytes);
        return !text.Contains('\uFFFD', StringComparison.Ordinal)
            && (
                NarrowKana().IsMatch(text)
                || (bytes.AsSpan().ContainsAnyInRange((byte)0x81, (byte)0x9f) && Japanese().IsMatch(text))
            );
    }

    [GeneratedRegex(@"[\uff66-\uff9f]{3}")]
    private static partial Regex NarrowKana();

    [GeneratedRegex(
        @"[\u3000-\u30ff\uff01-\uff5e]|[\u4e00-\u9fff]{2}|(?<![a-z])[\u4e00-\u9fff](?![a-z])|[\u4e00-\u9fff][;\d]"
    )]
    private static partial Regex Japanese();
}
