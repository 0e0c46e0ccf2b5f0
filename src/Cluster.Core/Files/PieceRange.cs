namespace ActorCluster.Files;

/// <summary>The whole pieces that hold a part of a file.</summary>
/// <param name="Offset">The part's first byte.</param>
/// <param name="Length">The part's.</param>
/// <param name="FileBytes">The file's length.</param>
internal sealed record PieceRange(long Offset, long Length, long FileBytes)
{
    /// <summary>The number of the first, from 0.</summary>
    public int First => (int)(Offset / ForwardStream.PieceBytes);

    public int Count => (int)((Offset + Length - 1) / ForwardStream.PieceBytes) - First + 1;

    /// <summary>Where the first begins.</summary>
    public long Start => Offset - Skipped;

    /// <summary>Their length together. A file's last piece may be short.</summary>
    public long Bytes => Math.Min((long)Count * ForwardStream.PieceBytes, FileBytes - Start);

    /// <summary>The bytes of the first that lie before the part.</summary>
    public int Skipped => (int)(Offset % ForwardStream.PieceBytes);
}
