using System.Text;
using System.Text.RegularExpressions;
using ActorCluster.Hosting;

namespace ActorCluster.Common;

/// <summary>A file's text, however it was saved. The bytes decide: editors change the encoding and leave a declaration as it is.</summary>
internal sealed partial record ForeignFile(string Path, string Text)
{
    private const int BytesMax = 1 << 20;
    private const int ShiftJis = 932,
        Western = 1252;

    public bool IsXml =>
        Text.AsSpan().TrimStart().StartsWith('<') || Path.EndsWith(".xml", StringComparison.OrdinalIgnoreCase);

    /// <exception cref="ClusterStartException">It cannot be read, or is too large.</exception>
    public static ForeignFile Read(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            var bytes = new byte[BytesMax + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return length <= BytesMax
                ? new(path, Decode(bytes[..length]))
                : throw new ClusterStartException($"{path} has more than 1 MB; name the product's file of settings.");
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new ClusterStartException(
                $"{path} cannot be read: {(Directory.Exists(path) ? "it is a folder; name the file." : cause.Message)}"
            );
        }
    }

    public static string Decode(byte[] bytes)
    {
        var zeros = bytes.Index().Where(b => b.Item == 0).ToList();
        var encoding =
            zeros.Count > bytes.Length / 8
                ? (2 * zeros.Count(z => z.Index % 2 == 0) > zeros.Count ? Encoding.BigEndianUnicode : Encoding.Unicode)
            : IsUtf8(bytes) ? Encoding.UTF8
            : CodePagesEncodingProvider.Instance.GetEncoding(IsShiftJis(bytes) ? ShiftJis : Western)!;
        using var reader = new StreamReader(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd().TrimStart('\uFEFF').TrimEnd('\u001a', '\0').ReplaceLineEndings("\n");
    }

    public static bool IsComment(string line) => line.Trim() is "" or ['#' or '＃' or ';' or '!', ..] or ['/', '/', ..];

    public string Place(int line, int column) => $"{Path}, line {line}, column {column}";

    public ClusterStartException Fault(int line, int column, string what) =>
        new(OneLine.Of($"{Place(line, column)}: {what}"));

    /// <summary>A comment may be from another editor.</summary>
    private static bool IsUtf8(byte[] bytes) =>
        Encoding
            .UTF8.GetString(bytes)
            .Split('\n', '\r')
            .All(line => IsComment(line) || !line.Contains('\uFFFD', StringComparison.Ordinal));

    /// <summary>Accented letters may pass for rare kanji; kana and common kanji begin with bytes that ISO-8859-1 does not use.</summary>
    private static bool IsShiftJis(byte[] bytes)
    {
        var text = CodePagesEncodingProvider
            .Instance.GetEncoding(
                ShiftJis,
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
