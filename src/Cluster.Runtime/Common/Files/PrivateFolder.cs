namespace ActorCluster.Common;

/// <summary>Creates folders for confidential data, such as secrets and messages.</summary>
internal static class PrivateFolder
{
    /// <summary>
    /// Creates a folder that only its owner can access, and returns its full path. On Windows, the folder inherits its
    /// permissions instead.
    /// </summary>
    public static string Create(string path) =>
        OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(path).FullName
            : Directory
                .CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute)
                .FullName;
}
