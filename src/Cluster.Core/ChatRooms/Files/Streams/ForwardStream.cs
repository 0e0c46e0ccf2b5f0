namespace ActorCluster.Files;

/// <summary>The base class of read-only streams that cannot seek.</summary>
internal abstract class ForwardStream : Stream
{
    /// <summary>Files are stored in the database, checked and copied in pieces of this size.</summary>
    public const int PieceBytes = 256 * 1024;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public abstract override ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    );

    /// <summary>Reads and discards the given number of bytes.</summary>
    public async Task SkipAsync(long count, CancellationToken cancel)
    {
        var piece = new byte[Math.Min(count, PieceBytes)];
        for (var left = count; left > 0; left -= piece.Length)
            await ReadExactlyAsync(piece.AsMemory(0, (int)Math.Min(left, piece.Length)), cancel).ConfigureAwait(false);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) =>
        ReadAsync(buffer, offset, count, default).GetAwaiter().GetResult();

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
