namespace ActorCluster.Common;

/// <summary>A file that another process may be moving into place.</summary>
internal static class SharedFile
{
    /// <summary>On Windows, <see cref="File.ReadAllText(string)"/> fails until the process that renames a file has closed it.</summary>
    public static string ReadAllText(string path)
    {
        using var reader = new StreamReader(
            path,
            new FileStreamOptions { Share = FileShare.ReadWrite | FileShare.Delete }
        );
        return reader.ReadToEnd();
    }
}
