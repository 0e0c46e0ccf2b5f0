using System.Buffers;

namespace ActorCluster.Files;

/// <summary>Keeps each object as a file in a shared folder, below the first two characters of its key.</summary>
/// <remarks>
/// It needs no temporary names, since nobody knows a key before its write has completed. Each call runs on the thread pool.
/// </remarks>
internal sealed class FolderFileStore(string folder) : IFileStore
{
    public const string Called = "folder";

    private const int BufferBytes = 4 * ForwardStream.PieceBytes;

    private static readonly TimeSpan s_writesWithin = TimeSpan.FromMinutes(1);

    public string Name => Called;

    public Task WriteAsync(string key, Stream content, long length, CancellationToken cancel) => Task.Run(
        async () =>
        {
            if (!Directory.Exists(folder)) throw new DirectoryNotFoundException($"{folder} does not exist. Make it, or mount its share.");
            Directory.CreateDirectory(Path.GetDirectoryName(PathOf(key))!);
            using var file = File.OpenHandle(PathOf(key), FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
            var buffer = ArrayPool<byte>.Shared.Rent((int)Math.Min(length, BufferBytes));
            for (var written = 0L; written < length;)
            {
                var piece = buffer.AsMemory(0, (int)Math.Min(buffer.Length, length - written));
                await content.ReadExactlyAsync(piece, cancel).ConfigureAwait(false);
                await RandomAccess.WriteAsync(file, piece, written, cancel).AsTask().WaitAsync(s_writesWithin, cancel)
                    .ConfigureAwait(false);
                written += piece.Length;
            }

            ArrayPool<byte>.Shared.Return(buffer);
            RandomAccess.FlushToDisk(file);
        },
        cancel);

    public Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel) => Task.Run<Stream?>(
        () =>
        {
            try
            {
                return new FileStream(PathOf(key), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0)
                {
                    Position = offset,
                };
            }
            catch (Exception cause) when (cause is FileNotFoundException or DirectoryNotFoundException)
            {
                return null;
            }
        },
        cancel);

    public Task DeleteAsync(string key, CancellationToken cancel) => Task.Run(
        () =>
        {
            try
            {
                File.Delete(PathOf(key));
            }
            catch (DirectoryNotFoundException)
            {
                // Its write had not begun.
            }
        },
        cancel);

    private string PathOf(string key) => Path.Combine(folder, key[..2], key);
}
