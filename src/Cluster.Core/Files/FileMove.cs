using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Moves all files to one store while nodes run. Each file moves by itself, so a second run goes on where the first has stopped.
/// </summary>
/// <remarks>It deletes no former copy: only nodes know whether that is theirs to delete.</remarks>
internal sealed class FileMove(FileContents contents, IFileStore target)
{
    private const int AtOnce = 4;

    private long _files;
    private long _bytes;
    private long _lost;

    public long Files => Volatile.Read(ref _files);

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Files that stay where they are, because their content cannot be read.</summary>
    public long Lost => Volatile.Read(ref _lost);

    /// <exception cref="HostException">The database or a store has failed, or another move runs.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        await using var alone = await LockAsync(contents.Tables.Store).ConfigureAwait(false);
        var files = await new FileInventory(contents).NotInAsync(target).ConfigureAwait(false);
        await Parallel.ForEachAsync(files, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel }, MoveAsync)
            .ConfigureAwait(false);
    }

    /// <summary>It is released when the process ends in any way.</summary>
    private static async Task<IAsyncDisposable> LockAsync(StoreAddress store)
    {
        var taken = new HostException(HostFailure.Busy, "Another move of files is running. Wait for it, or stop it.");
        if (store.File is { } file)
        {
            try
            {
                return new FileStream($"{file}.move", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException)
            {
                throw taken;
            }
        }

        var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
        var isOurs = await db.AskAsync("SELECT pg_try_advisory_lock(hashtext(@name))", ("name", $"{store.Schema} files"))
            .ConfigureAwait(false);
        if (isOurs is true) return db;
        await db.DisposeAsync().ConfigureAwait(false);
        throw taken;
    }

    private async ValueTask MoveAsync(StoredFile file, CancellationToken cancel)
    {
        try
        {
            await using var content = await contents.OpenAsync(file.Id, 0, file.Bytes, cancel).ConfigureAwait(false);
            if (content is not null)
            {
                await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
                Interlocked.Increment(ref _files);
                Interlocked.Add(ref _bytes, file.Bytes);
                return;
            }
        }
        catch (DownloadException)
        {
            // As for a missing content.
        }

        if (await contents.ExistsAsync(file.Id).ConfigureAwait(false)) Interlocked.Increment(ref _lost);
    }
}
