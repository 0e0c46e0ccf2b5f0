using System.Security.Cryptography;

namespace ActorCluster.Files;

/// <summary>Computes the SHA-256 of the bytes that are read through it from another stream.</summary>
/// <param name="source">The stream to read. It is left open.</param>
/// <param name="checksums">Receives the same bytes, if given.</param>
internal sealed class HashingStream(Stream source, PieceChecksums? checksums = null) : ForwardStream
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>The hash of the bytes read so far, in lower-case hexadecimal.</summary>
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
