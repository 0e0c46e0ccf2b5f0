namespace ActorCluster.Files;

/// <summary>
/// Stores file contents in the cluster's database, split into pieces. The key is the file's id.
/// </summary>
internal sealed class DatabaseFileStore(FileTables tables) : IFileStore
{
    public const string StoreName = "database";

    /// <summary>
    /// Deletions run in small batches, because SQLite overwrites deleted data and chat messages wait while it does.
    /// </summary>
    private const int PiecesPerDelete = 10;

    private readonly SemaphoreSlim _deleting = new(1);

    public string Name => StoreName;

    /// <summary>
    /// Stores the content piece by piece. No piece is written once the file's row has been deleted, so a concurrent
    /// move cannot undo an erasure.
    /// </summary>
    public async Task WriteAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        var piece = new byte[Math.Min(length, ForwardStream.PieceBytes)];
        for (var part = 0; length > 0; part++, length -= piece.Length)
        {
            if (length < piece.Length)
                piece = new byte[length];
            await content.ReadExactlyAsync(piece, cancel).ConfigureAwait(false);
            await tables
                .WriteAsync(
                    $"""
                    INSERT INTO {tables.Pieces}(file, part, data)
                    SELECT @id, @part, @data WHERE EXISTS (SELECT 1 FROM {tables.Files} WHERE id = @id)
                    ON CONFLICT (file, part) DO UPDATE SET data = excluded.data
                    """,
                    ("id", key),
                    ("part", part),
                    ("data", piece)
                )
                .ConfigureAwait(false);
        }
    }

    public async Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel)
    {
        var (part, skipped) = Math.DivRem(offset, ForwardStream.PieceBytes);
        return await ReadAsync(key, (int)part).ConfigureAwait(false) is { } first && skipped < first.Length
            ? new PieceStream(this, key, (int)part, first.AsMemory((int)skipped))
            : null;
    }

    /// <summary>Returns whether the database has some of a file's bytes, but not all of them.</summary>
    public async Task<bool> HasGapAsync(string key, long length)
    {
        if (length <= ForwardStream.PieceBytes)
            return false;
        var sums = await tables
            .ReadAsync(
                $"SELECT coalesce(sum(length(data)), 0) FROM {tables.Pieces} WHERE file = @id",
                row => row.GetInt64(0),
                ("id", key)
            )
            .ConfigureAwait(false);
        var storedBytes = sums[0];
        return storedBytes > 0 && storedBytes < length;
    }

    /// <summary>
    /// Deletes a file's pieces. Each statement checks again that the pieces are not the file's current content, and
    /// that no move is writing them.
    /// </summary>
    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        var delete = $"""
            DELETE FROM {tables.Pieces}
            WHERE file = @id AND part >= @from AND (
                NOT EXISTS (SELECT 1 FROM {tables.Files} WHERE id = @id)
                OR (EXISTS (SELECT 1 FROM {tables.Objects} WHERE file = @id AND state = {ObjectState.Current})
                    AND NOT EXISTS (SELECT 1 FROM {tables.Objects} WHERE file = @id AND store = '{StoreName}')))
            """;
        await _deleting.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            var count = await tables
                .ReadAsync(
                    $"SELECT coalesce(max(part) + 1, 0) FROM {tables.Pieces} WHERE file = @id",
                    row => row.GetInt32(0),
                    ("id", key)
                )
                .ConfigureAwait(false);
            for (var left = count[0]; left > 0; left -= PiecesPerDelete)
                await tables.WriteAsync(delete, ("id", key), ("from", left - PiecesPerDelete)).ConfigureAwait(false);
        }
        finally
        {
            _deleting.Release();
        }
    }

    private async Task<byte[]?> ReadAsync(string key, int part) =>
        (
            await tables
                .ReadAsync(
                    $"SELECT data FROM {tables.Pieces} WHERE file = @id AND part = @part",
                    row => row.GetFieldValue<byte[]>(0),
                    ("id", key),
                    ("part", part)
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>Reads a file's pieces in order, with one query for each piece.</summary>
    private sealed class PieceStream(DatabaseFileStore store, string key, int part, ReadOnlyMemory<byte> unread)
        : ForwardStream
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (unread.IsEmpty)
                unread = await store.ReadAsync(key, ++part).ConfigureAwait(false);
            var count = Math.Min(buffer.Length, unread.Length);
            unread[..count].CopyTo(buffer);
            unread = unread[count..];
            return count;
        }
    }
}
