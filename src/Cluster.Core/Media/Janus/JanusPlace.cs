using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Media.Janus;

/// <summary>Where a Janus is, and how one gets in.</summary>
/// <param name="Program">To be started; empty where somebody else does.</param>
/// <param name="Folder">Of its sockets and, where we start it, its configuration.</param>
/// <param name="Secret">Opens both sockets and all rooms.</param>
internal sealed record JanusPlace(string Program, string Folder, string Secret)
{
    public string ClientSocket => Path.Combine(Folder, "client.sock");

    public string AdminSocket => Path.Combine(Folder, "admin.sock");

    /// <summary>With a new secret each time where we start it.</summary>
    /// <exception cref="MediaException">There can be none.</exception>
    public static JanusPlace Of(MediaOptions options, string data)
    {
        var place =
            options.Sockets.Length > 0
                ? new JanusPlace("", Path.GetFullPath(options.Sockets), options.Secret)
                : new JanusPlace(
                    options.Janus,
                    Path.GetFullPath(Path.Combine(data, "janus")),
                    RandomNumberGenerator.GetHexString(32)
                );
        return SocketFault(place.ClientSocket, CurrentSystem.Platform) is { } fault
            ? throw new MediaException(MediaFailure.Unavailable, fault)
            : place;
    }

    /// <summary>Why the kernel would not take a path as the name of a socket; null if it would.</summary>
    public static string? SocketFault(string path, OSPlatform system)
    {
        var bytesMax = system == OSPlatform.OSX ? 103 : 107;
        return Encoding.UTF8.GetByteCount(path) <= bytesMax
            ? null
            : $"{path} is too long for the name of a socket, of which {bytesMax} bytes are allowed. Choose a shorter folder for Cluster:Data.";
    }

    /// <summary>Writes the configuration, readable by this user alone, and removes sockets of a former Janus.</summary>
    public void Furnish(MediaOptions options)
    {
        var own = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        if (OperatingSystem.IsWindows())
            throw new MediaException(
                MediaFailure.Unavailable,
                "Janus does not run on Windows. Remove Cluster:Media:Janus."
            );
        Directory.CreateDirectory(Folder);
        File.SetUnixFileMode(Folder, own | UnixFileMode.UserExecute); // Also where it was there before.
        File.Delete(ClientSocket);
        File.Delete(AdminSocket);
        foreach (var (name, text) in JanusConfiguration.Files(this, options, OwnAddresses()))
        {
            var path = Path.Combine(Folder, name);
            File.Delete(path);
            using var file = new StreamWriter(
                path,
                new FileStreamOptions
                {
                    Mode = FileMode.CreateNew,
                    Access = FileAccess.Write,
                    UnixCreateMode = own,
                }
            );
            file.Write(text);
        }
    }

    private static ImmutableArray<IPAddress> OwnAddresses() =>
        [
            .. NetworkInterface
                .GetAllNetworkInterfaces()
                .SelectMany(i => i.GetIPProperties().UnicastAddresses)
                .Select(a => a.Address),
        ];
}
