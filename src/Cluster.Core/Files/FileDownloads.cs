using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>Opens files for users, also those that this node has found lost or damaged. Thread-safe.</summary>
internal sealed class FileDownloads(FileContents contents)
{
    /// <summary>A file that was found damaged is read from its start, so that resuming its download does not complete it.</summary>
    /// <inheritdoc cref="FileContents.OpenAsync" path="/returns" />
    public async Task<Stream?> OpenAsync(string file, long offset, long length, CancellationToken cancel)
    {
        if (!contents.Lost.Has(file) && await contents.OpenAsync(file, offset, length, cancel).ConfigureAwait(false) is { } part)
            return part;
        var content = await contents.OpenAsync(file, 0, offset + length, cancel).ConfigureAwait(false)
            ?? await OpenFormerCopyAsync(file, offset + length, skipsFailures: true, cancel).ConfigureAwait(false);
        if (content is null) return null;
        try
        {
            await content.SkipAsync(offset, cancel).ConfigureAwait(false);
            return content;
        }
        catch
        {
            await content.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Whether the newest of its former copies is whole, and has its hash.</summary>
    /// <exception cref="HostException">A store that may have one cannot be read.</exception>
    public async Task<bool> HasSoundFormerCopyAsync(StoredFile file, CancellationToken cancel)
    {
        await using var copy = await OpenFormerCopyAsync(file.Id, file.Bytes, skipsFailures: false, cancel).ConfigureAwait(false);
        try
        {
            if (copy is not null) await copy.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel).ConfigureAwait(false);
            return copy is not null;
        }
        catch (DownloadException cause) when (cause.InnerException is null)
        {
            return false;
        }
    }

    /// <summary>The tool may have written the new copy where nodes do not look, as into an old copy of the folder.</summary>
    private async Task<ForwardStream?> OpenFormerCopyAsync(string id, long length, bool skipsFailures, CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        if (await inventory.FindAsync(id).ConfigureAwait(false) is not { } file) return null;
        foreach (var (store, key) in await inventory.FormerCopiesAsync(file).ConfigureAwait(false))
        {
            try
            {
                if (await contents.Stores.Recorded(store).OpenAsync(key, 0, length, cancel).ConfigureAwait(false) is { } copy)
                    return new DownloadStream(copy, length, store, length == file.Bytes ? file.Sha256 : "");
            }
            catch (HostException cause) when (skipsFailures && cause.FileStore is not null)
            {
                // That store has a warning of its own.
            }
        }

        return null;
    }
}
