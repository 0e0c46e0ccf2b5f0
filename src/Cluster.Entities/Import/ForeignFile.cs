using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Import;

/// <summary>A settings file of another product.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Bytes">Its content.</param>
internal sealed record ForeignFile(string Path, byte[] Bytes)
{
    /// <summary>The encoding that the user has named; empty for none. XML names its own.</summary>
    public string? EncodingName { get; init; }

    /// <summary>The flag or setting by which the user names the encoding.</summary>
    public string EncodingSetting { get; init; } = "Cluster:Import:Encoding";

    public bool IsXml =>
        Path.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)
        || Bytes.AsSpan().TrimStart("\uFEFF \t\r\n"u8).StartsWith((byte)'<');

    /// <exception cref="ClusterStartException">The file cannot be read, or is too large.</exception>
    public static ForeignFile Read(string path) => new(path, TextFile.ReadBytes(path));

    /// <exception cref="ClusterStartException">The file has another encoding.</exception>
    public string[] Lines()
    {
        var encoding = TextFile.EncodingOf(EncodingName, EncodingSetting);
        return TextFile.TryDecode(Bytes, encoding)?.Split(["\r\n", "\r", "\n"], StringSplitOptions.None)
            ?? throw new ClusterStartException($"{Path}: {TextFile.DescribeMismatch(encoding, EncodingSetting)}");
    }

    public string DescribePosition(int line, int column) => $"{Path}, line {line}, column {column}";

    public ClusterStartException ErrorAt(int line, int column, string problem) =>
        new(OneLine.Sanitize($"{DescribePosition(line, column)}: {problem}"));
}
