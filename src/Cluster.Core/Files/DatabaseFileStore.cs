namespace ActorCluster.Files;

/// <summary>Keeps contents in the cluster's database, in pieces. A key is the file's id, under which 0.2.0 and 0.2.1 find it too.</summary>
internal sealed class DatabaseFileStore(FileTables tables) : IFileStore
{
    public const string Called = "database";

    /// <summary>SQLite overwrites all that it deletes, and messages wait for that.</summary>
    private const int DeletedAtOnce = 10;

    private readonly SemaphoreSlim _deleting = new(1);

    public string Name => Called;

    /// <summary>It writes nothing more once the file has been deleted, so a move does not undo an erasure.</summary>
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

    /// <summary>Whether it has some of a file's bytes, and not all.</summary>
    public async Task<bool> HasGapAsync(string key, long length) =>
        length > ForwardStream.PieceBytes
        && (
            await tables
                .ReadAsync(
                    $"SELECT coalesce(sum(length(data)), 0) FROM {tables.Pieces} WHERE file = @id",
                    row => row.GetInt64(0),
                    ("id", key)
                )
                .ConfigureAwait(false)
        )[0]
            is > 0
                and var bytes
        && bytes < length;

    /// <summary>Each statement checks again that the pieces are not the file's content, and that no move is writing them.</summary>
    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        var delete = $"""
            DELETE FROM {tables.Pieces}
            WHERE file = @id AND part >= @from AND (
                NOT EXISTS (SELECT 1 FROM {tables.Files} WHERE id = @id)
                OR (EXISTS (SELECT 1 FROM {tables.Objects} WHERE file = @id AND state = {ObjectState.Current})
                    AND NOT EXISTS (SELECT 1 FROM {tables.Objects} WHERE file = @id AND store = '{Called}')))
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
            for (var left = count[0]; left > 0; left -= DeletedAtOnce)
                await tables.WriteAsync(delete, ("id", key), ("from", left - DeletedAtOnce)).ConfigureAwait(false);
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

    private sealed class PieceStream(DatabaseFileStore store, string key, int part, ReadOnlyMemory<byte> rest)
        : ForwardStream
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (rest.IsEmpty)
                rest = await store.ReadAsync(key, ++part).ConfigureAwait(false);
            var count = Math.Min(buffer.Length, rest.Length);
            rest[..count].CopyTo(buffer);
            rest = rest[count..];
            return count;
        }
    }
}
