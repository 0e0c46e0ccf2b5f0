namespace ActorCluster.Files;

/// <summary>Opens files for users, who may ask for any part. Thread-safe.</summary>
internal sealed class FileDownloads(FileContents contents)
{
    /// <returns>Null if the file is gone. The stream throws <see cref="DownloadException"/> at a missing or damaged piece.</returns>
    public async Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel)
    {
        if (await contents.LocateAsync(id).ConfigureAwait(false) is not [var (key, file), ..])
            return null;
        if (!file.HasHash)
            return await OpenAsync(key, file, offset, length, cancel).ConfigureAwait(false);

        var range = new PieceRange(offset, length, file.Bytes);
        return
            await ChecksumsAsync(id, range).ConfigureAwait(false) is [var checksums]
            && await OpenAsync(key, file with { Sha256 = "" }, range.Start, range.Bytes, cancel).ConfigureAwait(false)
                is { } pieces
            ? new CheckedStream(pieces, range, checksums, damaged: () => contents.Lost.Add(file, key))
            : null;
    }

    /// <summary>Takes a former copy of a lost file: the tool may have written the new one where nodes do not look.</summary>
    private async Task<DownloadStream?> OpenAsync(
        string key,
        StoredFile file,
        long offset,
        long length,
        CancellationToken cancel
    ) =>
        await contents.OpenAsync(key, file, offset, length, cancel).ConfigureAwait(false)
        ?? (
            await contents.IsWantedAsync(file.Id).ConfigureAwait(false)
                ? await new SpareCopies(contents).OpenFormerAsync(file, offset, length, cancel).ConfigureAwait(false)
                : null
        );

    private Task<List<byte[]>> ChecksumsAsync(string id, PieceRange range) =>
        contents.Tables.ReadAsync(
            $"SELECT substr(checksums, @from, @count) FROM {contents.Tables.Hashes} WHERE file = @file",
            row => row.GetFieldValue<byte[]>(0),
            ("file", id),
            ("from", (range.First * PieceChecksums.BytesEach) + 1),
            ("count", range.Count * PieceChecksums.BytesEach)
        );
}
