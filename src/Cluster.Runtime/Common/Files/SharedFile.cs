namespace ActorCluster.Common;

/// <summary>Reads a file that another process may be replacing by a rename.</summary>
internal static class SharedFile
{
    /// <summary>
    /// Reads the file while other processes may write, rename or delete it. On Windows,
    /// <see cref="File.ReadAllText(string)"/> would fail until the process that renames the file has closed it.
    /// </summary>
    public static string ReadAllText(string path)
    {
        using var reader = new StreamReader(
            path,
            new FileStreamOptions { Share = FileShare.ReadWrite | FileShare.Delete }
        );
        return reader.ReadToEnd();
    }
}
