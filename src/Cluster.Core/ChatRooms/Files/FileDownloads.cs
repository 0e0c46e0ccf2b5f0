namespace ActorCluster.Files;

/// <summary>Opens files for download by users, who may request any byte range. Thread-safe.</summary>
/// <remarks>
/// A download that begins at a damaged or missing piece gets 500 <c>FileDamaged</c>, or may get 404 if the object ends
/// before that piece. One that reaches such a piece later is aborted.
/// </remarks>
internal sealed class FileDownloads(FileContents contents)
{
    /// <summary>
    /// Opens a byte range of a file. If the file has checksums, each piece is verified as it is read.
    /// </summary>
    /// <returns>
    /// Null if the file or its content is gone. The stream throws <see cref="DownloadException"/> at a missing or
    /// damaged piece.
    /// </returns>
    public async Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel)
    {
        if (await contents.LocateAsync(id).ConfigureAwait(false) is not [var (key, file), ..])
            return null;
        if (!file.HasHash)
            return await OpenAsync(key, file, offset, length, cancel).ConfigureAwait(false);

        var range = new PieceRange(offset, length, file.Bytes);
        if (await ReadChecksumsAsync(id, range).ConfigureAwait(false) is not [var checksums])
            return null;

        // The checksums of the pieces replace the comparison with the whole file's hash.
        var withoutHash = file with { Sha256 = "" };
        var pieces = await OpenAsync(key, withoutHash, range.PiecesStart, range.PiecesLength, cancel)
            .ConfigureAwait(false);
        return pieces is null ? null : new CheckedStream(pieces, range, checksums, () => contents.Lost.Add(file, key));
    }

    /// <summary>
    /// Opens the current content or, if that is missing, a copy from before the file was moved. The current content is
    /// missing for the nodes if the CLI moved the file to a folder or bucket other than the one that they use.
    /// </summary>
    private async Task<DownloadStream?> OpenAsync(
        string key,
        StoredFile file,
        long offset,
        long length,
        CancellationToken cancel
    ) =>
        await contents.OpenAsync(key, file, offset, length, cancel).ConfigureAwait(false)
        ?? (
            await contents.IsLiveAsync(file.Id).ConfigureAwait(false)
                ? await new PreviousCopies(contents)
                    .OpenPreviousAsync(file, offset, length, cancel)
                    .ConfigureAwait(false)
                : null
        );

    private Task<List<byte[]>> ReadChecksumsAsync(string id, PieceRange range) =>
        contents.Tables.ReadAsync(
            $"SELECT substr(checksums, @from, @count) FROM {contents.Tables.Hashes} WHERE file = @file",
            row => row.GetFieldValue<byte[]>(0),
            ("file", id),
            ("from", (range.FirstPiece * PieceChecksums.BytesEach) + 1),
            ("count", range.PieceCount * PieceChecksums.BytesEach)
        );
}
