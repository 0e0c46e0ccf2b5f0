using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Client;

/// <summary>Keeps each user's outbox in a file, unencrypted.</summary>
/// <param name="folder">A folder that only this user of the machine can read. It is created if necessary.</param>
public sealed class FolderOutboxStore(string folder) : IOutboxStore
{
    /// <inheritdoc />
    public async Task<byte[]> ReadAsync(string user, CancellationToken cancel)
    {
        try
        {
            return await File.ReadAllBytesAsync(PathOf(user), cancel).ConfigureAwait(false);
        }
        catch (IOException cause) when (cause is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }
    }

    /// <inheritdoc />
    public Task WriteAsync(string user, byte[] content) =>
        Task.Run(() =>
        {
            if (OperatingSystem.IsWindows())
                Directory.CreateDirectory(folder);
            else
                Directory.CreateDirectory(
                    folder,
                    UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
                );
            var next = PathOf(user) + ".next";
            using (var file = File.Create(next))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }

            File.Move(next, PathOf(user), overwrite: true);
        });

    private string PathOf(string user) =>
        Path.Combine(folder, $"{Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(user)))}.json");
}
