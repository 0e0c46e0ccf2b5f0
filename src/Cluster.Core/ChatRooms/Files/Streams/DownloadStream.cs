using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>A file's content could not be read to its end.</summary>
internal sealed class DownloadException(string message, Exception? cause = null) : IOException(message, cause)
{
    /// <summary>Whether the content has the expected length but does not match its hash or checksums.</summary>
    public bool IsDamage { get; private init; }

    public static DownloadException ForDamage(string store) =>
        new($"The file in the store '{store}' differs from what was uploaded.") { IsDamage = true };
}

/// <summary>
/// Reads exactly <paramref name="length"/> bytes from a file store's stream. A truncated or damaged file never looks
/// complete to the reader, because the last bytes are returned only after the hash has matched.
/// </summary>
/// <param name="source">The file store's stream. It is disposed with this stream.</param>
/// <param name="length">The number of bytes that the source must have.</param>
/// <param name="store">The file store's name.</param>
/// <param name="sha256">The expected hash, or empty to skip the comparison.</param>
/// <param name="onLoss">Called if the source ends early or has a different hash.</param>
internal sealed class DownloadStream(
    Stream source,
    long length,
    string store,
    string sha256 = "",
    Action? onLoss = null
) : ForwardStream
{
    private static readonly TimeSpan s_idleTimeout = TimeSpan.FromMinutes(1);

    private readonly HashingStream? _hashed = sha256.Length > 0 ? new(source) : null;
    private long _remainingBytes = length;

    public string Store => store;

    /// <summary>Whether the source may end before the given length. Set it for an object of unknown length.</summary>
    public bool MayEndEarly { get; init; }

    /// <summary>Called with the exception if the file store's stream fails.</summary>
    public Action<Exception>? OnReadFailure { get; init; }

    /// <exception cref="DownloadException">The file store failed, or the content is truncated or damaged.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        buffer = buffer[..(int)Math.Min(buffer.Length, _remainingBytes)];
        if (buffer.IsEmpty)
            return 0;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_idleTimeout);
        int read;
        try
        {
            FaultPoints.Pass("read", store);
            read = await (_hashed ?? source).ReadAsync(buffer, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (!cancellationToken.IsCancellationRequested)
        {
            OnReadFailure?.Invoke(cause);
            var reason = timeout.IsCancellationRequested
                ? "It sent no data for a minute."
                : StoreErrors.DescribeWithCauses(cause);
            throw new DownloadException($"Reading from the file store '{store}' failed: {reason}", cause);
        }

        if (read > 0 && (read < _remainingBytes || _hashed is null || _hashed.Sha256 == sha256))
        {
            _remainingBytes -= read;
            return read;
        }

        if (read == 0 && MayEndEarly)
            return 0;
        onLoss?.Invoke();
        throw read == 0
            ? new DownloadException($"The file store '{store}' lacks the last {_remainingBytes} bytes of the file.")
            : DownloadException.ForDamage(store);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _hashed?.Dispose();
            source.Dispose();
        }

        base.Dispose(disposing);
    }
}
