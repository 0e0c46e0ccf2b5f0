using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Media.Janus;

/// <summary>Where a Janus server is found, and the secret for using it.</summary>
/// <param name="Program">The executable to start; empty if Janus is started externally.</param>
/// <param name="Folder">The folder of its sockets, and of its configuration if this node starts it.</param>
/// <param name="Secret">The secret for both sockets and all rooms.</param>
internal sealed record JanusLocation(string Program, string Folder, string Secret)
{
    public string ClientSocket => Path.Combine(Folder, "client.sock");

    public string AdminSocket => Path.Combine(Folder, "admin.sock");

    /// <summary>
    /// Creates the location from the settings. If this node starts Janus, each call generates a new secret.
    /// </summary>
    /// <exception cref="MediaException">The path of a socket is too long.</exception>
    public static JanusLocation Of(MediaOptions options, string dataFolder)
    {
        var location =
            options.Sockets.Length > 0
                ? new JanusLocation("", Path.GetFullPath(options.Sockets), options.Secret)
                : new JanusLocation(
                    options.Janus,
                    Path.GetFullPath(Path.Combine(dataFolder, "janus")),
                    RandomNumberGenerator.GetHexString(32)
                );
        return FindSocketPathError(location.ClientSocket, CurrentSystem.Platform) is { } error
            ? throw new MediaException(MediaFailure.Unavailable, error)
            : location;
    }

    /// <summary>Returns the error message if a path is too long for a Unix socket, or null if it is valid.</summary>
    public static string? FindSocketPathError(string path, OSPlatform system)
    {
        var bytesMax = system == OSPlatform.OSX ? 103 : 107;
        return Encoding.UTF8.GetByteCount(path) <= bytesMax
            ? null
            : $"{path} is too long for a Unix socket's path; at most {bytesMax} bytes are allowed. "
                + "Choose a shorter folder for Cluster:Media:Sockets if it is set, or else for Cluster:Data.";
    }

    /// <summary>
    /// Writes the configuration, readable only by the current user, and removes the sockets of a previous Janus.
    /// </summary>
    public void PrepareFolder(MediaOptions options)
    {
        var ownerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        if (OperatingSystem.IsWindows())
            throw new MediaException(
                MediaFailure.Unavailable,
                "Janus does not run on Windows. Remove Cluster:Media:Janus."
            );
        Directory.CreateDirectory(Folder);
        File.SetUnixFileMode(Folder, ownerOnly | UnixFileMode.UserExecute); // The folder may have existed before.
        File.Delete(ClientSocket);
        File.Delete(AdminSocket);
        foreach (var (name, text) in JanusConfiguration.Files(this, options, LocalAddresses()))
        {
            var path = Path.Combine(Folder, name);
            File.Delete(path);
            using var file = new StreamWriter(
                path,
                new FileStreamOptions
                {
                    Mode = FileMode.CreateNew,
                    Access = FileAccess.Write,
                    UnixCreateMode = ownerOnly,
                }
            );
            file.Write(text);
        }
    }

    private static ImmutableArray<IPAddress> LocalAddresses() =>
        [
            .. NetworkInterface
                .GetAllNetworkInterfaces()
                .SelectMany(i => i.GetIPProperties().UnicastAddresses)
                .Select(a => a.Address),
        ];
}
