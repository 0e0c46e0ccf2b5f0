namespace ActorCluster.Files;

/// <summary>
/// Reads a byte range of a file, and returns no byte of a piece until the whole piece has matched its checksum. A
/// client can therefore resume a download at any offset and at any time without receiving damaged data.
/// </summary>
/// <param name="source">The whole pieces that contain the range. It is disposed with this stream.</param>
/// <param name="range">The requested range, and the position and length of the pieces that contain it.</param>
/// <param name="checksums">The checksums of those pieces, in order.</param>
/// <param name="onDamage">Called if a piece does not match its checksum.</param>
internal sealed class CheckedStream(
    DownloadStream source,
    PieceRange range,
    ReadOnlyMemory<byte> checksums,
    Action onDamage
) : ForwardStream
{
    private readonly byte[] _piece = new byte[Math.Min(range.PiecesLength, PieceBytes)];
    private ReadOnlyMemory<byte> _verifiedBytes;
    private long _consumedBytes;
    private int _bytesInPiece;

    /// <inheritdoc cref="DownloadStream.ReadAsync" path="/exception" />
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_verifiedBytes.IsEmpty && _consumedBytes < range.PiecesLength)
            _verifiedBytes = await ReadNextPieceAsync(cancellationToken).ConfigureAwait(false);
        var count = Math.Min(buffer.Length, _verifiedBytes.Length);
        _verifiedBytes[..count].CopyTo(buffer);
        _verifiedBytes = _verifiedBytes[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            source.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>
    /// Reads and verifies the next piece, and returns its bytes that lie within the range. After a failure, the next
    /// call continues with the same piece.
    /// </summary>
    private async Task<ReadOnlyMemory<byte>> ReadNextPieceAsync(CancellationToken cancel)
    {
        var piece = _piece.AsMemory(0, (int)Math.Min(range.PiecesLength - _consumedBytes, PieceBytes));
        while (_bytesInPiece < piece.Length)
            _bytesInPiece += await source.ReadAsync(piece[_bytesInPiece..], cancel).ConfigureAwait(false);
        if (!PieceChecksums.Match(piece.Span, checksums.Span))
        {
            onDamage();
            throw DownloadException.ForDamage(source.Store);
        }

        var start = _consumedBytes == 0 ? range.OffsetInFirstPiece : 0;
        var end = (int)Math.Min(range.OffsetInFirstPiece + range.Length - _consumedBytes, piece.Length);
        var wanted = piece[start..end];
        checksums = checksums[PieceChecksums.BytesEach..];
        _consumedBytes += piece.Length;
        _bytesInPiece = 0;
        return wanted;
    }
}
