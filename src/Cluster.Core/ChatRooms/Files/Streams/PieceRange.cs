namespace ActorCluster.Files;

/// <summary>
/// A requested byte range of a file, and the whole pieces (blocks of <see cref="ForwardStream.PieceBytes"/> bytes) that
/// contain it.
/// </summary>
/// <param name="Offset">The position of the range's first byte.</param>
/// <param name="Length">The length of the range.</param>
/// <param name="FileBytes">The length of the file.</param>
internal sealed record PieceRange(long Offset, long Length, long FileBytes)
{
    /// <summary>The index of the first piece, from 0.</summary>
    public int FirstPiece => (int)(Offset / ForwardStream.PieceBytes);

    /// <summary>The number of pieces.</summary>
    public int PieceCount => (int)((Offset + Length - 1) / ForwardStream.PieceBytes) - FirstPiece + 1;

    /// <summary>The position in the file at which the first piece begins.</summary>
    public long PiecesStart => Offset - OffsetInFirstPiece;

    /// <summary>The total length of the pieces. A file's last piece may be shorter than the others.</summary>
    public long PiecesLength => Math.Min((long)PieceCount * ForwardStream.PieceBytes, FileBytes - PiecesStart);

    /// <summary>The number of bytes in the first piece that precede the range.</summary>
    public int OffsetInFirstPiece => (int)(Offset % ForwardStream.PieceBytes);
}
