using System.Security.Cryptography;

namespace ActorCluster.Files;

/// <summary>Computes the SHA-256 of what is read from another stream.</summary>
/// <param name="source">Left open.</param>
/// <param name="checksums">Gets the same bytes.</param>
internal sealed class HashingStream(Stream source, PieceChecksums? checksums = null) : ForwardStream
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>Of the bytes so far.</summary>
    public string Sha256 => Convert.ToHexStringLower(_hash.GetCurrentHash());

    public long BytesRead { get; private set; }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await source.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
        BytesRead += read;
        _hash.AppendData(buffer.Span[..read]);
        checksums?.Append(buffer.Span[..read]);
        return read;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            _hash.Dispose();
        base.Dispose(disposing);
    }
}
