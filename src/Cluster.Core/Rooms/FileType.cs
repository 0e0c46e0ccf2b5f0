namespace ActorCluster.Rooms;

/// <summary>What a file is, by its first bytes. Nobody's word is taken for it: what a browser shows in place must be a picture that can run nothing.</summary>
internal static class FileType
{
    /// <summary>Whatever is no such picture; it is only ever saved.</summary>
    public const string Other = "application/octet-stream";

    /// <summary>So many bytes tell the type.</summary>
    public const int HeadBytes = 12;

    /// <param name="head">At least <see cref="HeadBytes"/>, where the file has them.</param>
    public static string Of(ReadOnlySpan<byte> head) =>
        head.StartsWith((ReadOnlySpan<byte>)[0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A])
            ? "image/png"
        : head.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF]) ? "image/jpeg"
        : head.StartsWith("GIF87a"u8) || head.StartsWith("GIF89a"u8) ? "image/gif"
        : head.Length >= HeadBytes && head.StartsWith("RIFF"u8) && head[8..].StartsWith("WEBP"u8) ? "image/webp"
        : Other;

    /// <summary>Whether browsers may show it in place.</summary>
    public static bool IsPicture(string type) => type != Other;
}
