using System.Text;
using ActorCluster.Hosting;

namespace ActorCluster.Common;

/// <summary>
/// Reads text that another program or an editor has written. It is UTF-8, unless a byte order mark or the user names
/// another encoding.
/// </summary>
internal static class TextFile
{
    /// <summary>It has a byte order mark, because a reader that meets one would otherwise stop being strict.</summary>
    public static readonly Encoding StrictUtf8 = new UTF8Encoding(
        encoderShouldEmitUTF8Identifier: true,
        throwOnInvalidBytes: true
    );

    private const int BytesMax = 1 << 20;

    /// <summary>Reads a file with a secret or a password, which is the same whatever ends its lines.</summary>
    /// <exception cref="ClusterStartException">The file cannot be read, is too large, or is not UTF-8.</exception>
    public static string Read(string path) =>
        TryDecode(ReadBytes(path), StrictUtf8)?.ReplaceLineEndings("\n")
        ?? throw new ClusterStartException($"{path} is not UTF-8. Save it as UTF-8.");

    /// <summary>Reads a file of at most 1 MB.</summary>
    /// <exception cref="ClusterStartException">The file cannot be read, or is too large.</exception>
    public static byte[] ReadBytes(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            var bytes = new byte[BytesMax + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return length <= BytesMax
                ? bytes[..length]
                : throw new ClusterStartException($"{path} is larger than 1 MB. Check that it is the intended file.");
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var reason = Directory.Exists(path) ? "it is a folder; give the path of a file." : cause.Message;
            throw new ClusterStartException($"{path} cannot be read: {reason}");
        }
    }

    /// <summary>Returns null if the bytes are not text in that encoding.</summary>
    /// <remarks>UTF-16 without a byte order mark can be valid UTF-8, but has U+0000, which no text has.</remarks>
    public static string? TryDecode(byte[] bytes, Encoding encoding)
    {
        try
        {
            using var reader = new StreamReader(new MemoryStream(bytes), encoding);
            var text = reader.ReadToEnd();
            return text.Contains('\0', StringComparison.Ordinal) ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }

    /// <summary>Returns the encoding that a user has named; UTF-8 for no name.</summary>
    /// <param name="name">Such as <c>windows-1252</c>.</param>
    /// <param name="setting">The flag or setting that has the name.</param>
    /// <exception cref="ClusterStartException">There is no such encoding.</exception>
    public static Encoding EncodingOf(string? name, string setting)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        try
        {
            return string.IsNullOrWhiteSpace(name)
                ? StrictUtf8
                : Encoding.GetEncoding(
                    name.Trim(),
                    EncoderFallback.ExceptionFallback,
                    DecoderFallback.ExceptionFallback
                );
        }
        catch (Exception cause) when (cause is ArgumentException or NotSupportedException)
        {
            throw new ClusterStartException(
                $"{setting} is '{OneLine.Sanitize(name!)}'; give an encoding such as windows-1252 or shift_jis."
            );
        }
    }

    /// <summary>Says what to do about a file for which <see cref="TryDecode"/> has failed.</summary>
    public static string DescribeMismatch(Encoding encoding, string setting) =>
        $"the file is not {encoding.WebName.ToUpperInvariant()}. "
        + $"Save it as UTF-8, or name its encoding with {setting}, such as windows-1252 or shift_jis.";
}
