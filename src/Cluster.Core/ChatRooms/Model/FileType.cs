namespace ActorCluster.ChatRooms;

/// <summary>
/// Detects a file's media type from its first bytes. The sender's claim is not trusted, because a file that a browser
/// shows inline must be an image that cannot run code.
/// </summary>
internal static class FileType
{
    /// <summary>The type of every file that is not a recognized image. Browsers only download such a file.</summary>
    public const string Other = "application/octet-stream";

    /// <summary>The number of bytes that are needed to detect the type.</summary>
    public const int HeadBytes = 12;

    private static ReadOnlySpan<byte> PngSignature => [0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A];

    private static ReadOnlySpan<byte> JpegSignature => [0xFF, 0xD8, 0xFF];

    /// <summary>Returns the media type of a file.</summary>
    /// <param name="head">The file's first <see cref="HeadBytes"/> bytes or more, or all of a shorter file.</param>
    public static string Detect(ReadOnlySpan<byte> head)
    {
        if (head.StartsWith(PngSignature))
            return "image/png";
        if (head.StartsWith(JpegSignature))
            return "image/jpeg";
        if (head.StartsWith("GIF87a"u8) || head.StartsWith("GIF89a"u8))
            return "image/gif";
        if (head.Length >= HeadBytes && head.StartsWith("RIFF"u8) && head[8..].StartsWith("WEBP"u8))
            return "image/webp";
        return Other;
    }

    /// <summary>Returns whether browsers may show a file of this type inline.</summary>
    public static bool IsPicture(string type) => type != Other;
}
