namespace ActorCluster.Testing;

/// <summary>Cleans up the temporary folders of tests.</summary>
internal static class TestFolders
{
    /// <summary>Deletes a folder and its contents.</summary>
    public static void Remove(this DirectoryInfo folder)
    {
        try
        {
            // A controller ends without waiting for its last database call, which could create a file under the old name.
            var removed = $"{Path.TrimEndingDirectorySeparator(folder.FullName)}-removed";
            Directory.Move(folder.FullName, removed);
            Directory.Delete(removed, recursive: true);
        }
        catch (Exception cause)
            when (OperatingSystem.IsWindows() && cause is (IOException or UnauthorizedAccessException))
        {
            // Windows cannot delete a file that a pooled SQLite connection or a virus scanner has open. That must not
            // fail the test.
        }
    }
}
