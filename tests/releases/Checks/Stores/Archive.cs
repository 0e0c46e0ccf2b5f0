using System.Formats.Tar;
using System.IO.Compression;

namespace ActorCluster.Releases;

/// <summary>A folder as a <c>.tar.gz</c> file.</summary>
internal static class Archive
{
    public static async Task PackAsync(string folder, string file)
    {
        await using var archive = new GZipStream(File.Create(file), CompressionLevel.SmallestSize);
        await TarFile.CreateFromDirectoryAsync(folder, archive, includeBaseDirectory: false);
    }

    public static async Task UnpackAsync(string file, string folder)
    {
        await using var archive = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(archive, folder, overwriteFiles: false);
    }
}
