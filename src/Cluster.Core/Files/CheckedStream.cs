namespace ActorCluster.Files;

/// <summary>
/// A part of a file. It gives no byte of a piece before that has matched its checksum, so a client may resume anywhere, at any time.
/// </summary>
/// <param name="source">The whole pieces that hold the part. It is disposed with this.</param>
/// <param name="range">The part.</param>
/// <param name="checksums">Of those pieces.</param>
/// <param name="damaged">Called if one does not match.</param>
internal sealed class CheckedStream(
    DownloadStream source,
    PieceRange range,
    ReadOnlyMemory<byte> checksums,
    Action damaged
) : ForwardStream
{
    private readonly byte[] _piece = new byte[Math.Min(range.Bytes, PieceBytes)];
    private ReadOnlyMemory<byte> _checked;
    private long _taken;
    private int _filled;

    /// <inheritdoc cref="DownloadStream.ReadAsync" path="/exception" />
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_checked.IsEmpty && _taken < range.Bytes)
            _checked = await NextAsync(cancellationToken).ConfigureAwait(false);
        var count = Math.Min(buffer.Length, _checked.Length);
        _checked[..count].CopyTo(buffer);
        _checked = _checked[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            source.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>What the part has of the next piece. A read after a failure goes on with the same piece.</summary>
    private async Task<ReadOnlyMemory<byte>> NextAsync(CancellationToken cancel)
    {
        var piece = _piece.AsMemory(0, (int)Math.Min(range.Bytes - _taken, PieceBytes));
        while (_filled < piece.Length)
            _filled += await source.ReadAsync(piece[_filled..], cancel).ConfigureAwait(false);
        if (!PieceChecksums.Match(piece.Span, checksums.Span))
        {
            damaged();
            throw DownloadException.OfDamage(source.Store);
        }

        var wanted = piece[
            (_taken == 0 ? range.Skipped : 0)..(int)Math.Min(range.Skipped + range.Length - _taken, piece.Length)
        ];
        checksums = checksums[PieceChecksums.BytesEach..];
        (_taken, _filled) = (_taken + piece.Length, 0);
        return wanted;
    }
}
