namespace ActorCluster.Common;

/// <summary>Folders for secrets and messages.</summary>
internal static class PrivateFolder
{
    /// <summary>Makes a folder that only its owner can enter; on Windows it inherits its permissions. Returns its full path.</summary>
    public static string Create(string path) =>
        OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(path).FullName
            : Directory
                .CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute)
                .FullName;
}
