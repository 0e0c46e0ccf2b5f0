namespace ActorCluster.Testing;

/// <summary>Cleans up the temporary folders of tests.</summary>
internal static class TestFolders
{
    /// <summary>Deletes a folder and its contents.</summary>
    public static void Remove(this DirectoryInfo folder)
    {
        try
        {
            folder.Delete(recursive: true);
        }
        catch (Exception cause)
            when (OperatingSystem.IsWindows() && cause is (IOException or UnauthorizedAccessException))
        {
            // Windows cannot delete a file that a pooled SQLite connection or a virus scanner has open. That must not
            // fail the test.
        }
    }
}
