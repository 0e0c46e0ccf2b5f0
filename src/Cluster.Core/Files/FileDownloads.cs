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
            ?? await OpenFormerCopyAsync(file, offset + length, cancel).ConfigureAwait(false);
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

    /// <summary>The tool may have written the new copy where nodes do not look, as into an old copy of the folder.</summary>
    private async Task<ForwardStream?> OpenFormerCopyAsync(string id, long length, CancellationToken cancel) =>
        await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is { } file
            ? await new SpareCopies(contents).OpenFormerAsync(file, length, cancel).ConfigureAwait(false)
            : null;
}
