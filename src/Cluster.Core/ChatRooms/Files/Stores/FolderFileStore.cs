using System.Runtime.CompilerServices;

namespace ActorCluster.Files;

/// <summary>
/// Stores each object as a file in a shared folder, in a subfolder named after the first two characters of its key.
/// </summary>
/// <remarks>
/// Writes need no temporary file names, because no reader knows a key before its write has completed. Each call runs on
/// the thread pool.
/// </remarks>
internal sealed class FolderFileStore(string folder) : IListedFileStore
{
    public const string StoreName = "folder";

    public string Name => StoreName;

    public Task WriteAsync(string key, Stream content, long length, CancellationToken cancel) =>
        Task.Run(
            async () =>
            {
                var subfolder = Directory.CreateDirectory(Path.Combine(RequireFolder(), key[..2])).FullName;
                await Disk.WriteAsync(PathOf(key), content, length, cancel).ConfigureAwait(false);
                Disk.FlushFolder(subfolder);
                Disk.FlushFolder(folder);
            },
            cancel
        );

    public Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel) =>
        Task.Run<Stream?>(
            () =>
            {
                try
                {
                    return new FileStream(
                        PathOf(key),
                        FileMode.Open,
                        FileAccess.Read,
                        FileShare.ReadWrite | FileShare.Delete,
                        bufferSize: 0
                    )
                    {
                        Position = offset,
                    };
                }
                catch (Exception cause) when (cause is FileNotFoundException or DirectoryNotFoundException)
                {
                    return null;
                }
            },
            cancel
        );

    public Task DeleteAsync(string key, CancellationToken cancel) =>
        Task.Run(() => Disk.DeleteFile(PathOf(key)), cancel);

    public async IAsyncEnumerable<string> KeysAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var folders = await Task.Run(() => Directory.GetDirectories(RequireFolder(), "??"), cancel)
            .ConfigureAwait(false);
        foreach (var subfolder in folders)
        {
            var files = await Task.Run(() => Directory.GetFiles(subfolder, $"{Path.GetFileName(subfolder)}*"), cancel)
                .ConfigureAwait(false);
            foreach (var file in files)
                yield return Path.GetFileName(file);
        }
    }

    private string RequireFolder() =>
        Directory.Exists(folder)
            ? folder
            : throw new DirectoryNotFoundException($"{folder} does not exist. Create it, or mount its network share.");

    private string PathOf(string key) => Path.Combine(folder, key[..2], key);
}
