using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>A file's content could not be read to its end.</summary>
internal sealed class DownloadException(string message, Exception? cause = null) : IOException(message, cause)
{
    /// <summary>The content has its length, and another hash.</summary>
    public bool IsDamage { get; private init; }

    public static DownloadException OfDamage(string store) =>
        new($"The file in the store '{store}' differs from what was uploaded.") { IsDamage = true };
}

/// <summary>
/// Exactly so many bytes of a store's stream, which it disposes. A file that is cut short or damaged never looks whole: its last
/// bytes are only given once its hash is right.
/// </summary>
/// <param name="source">The store's stream.</param>
/// <param name="length">How many bytes it must have.</param>
/// <param name="store">The store's name.</param>
/// <param name="sha256">The hash that they must have; empty for any.</param>
/// <param name="lost">Called if they are too few, or have another hash.</param>
internal sealed class DownloadStream(Stream source, long length, string store, string sha256 = "", Action? lost = null)
    : ForwardStream
{
    private static readonly TimeSpan s_silenceMax = TimeSpan.FromMinutes(1);

    private readonly HashingStream? _hashed = sha256.Length > 0 ? new(source) : null;
    private long _left = length;

    public string Store => store;

    /// <summary>For an object of unknown length.</summary>
    public bool MayEndEarly { get; init; }

    /// <summary>Called with the cause if the store's stream fails.</summary>
    public Action<Exception>? BrokeOff { get; init; }

    /// <exception cref="DownloadException">The store has failed, or has fewer or other bytes.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        buffer = buffer[..(int)Math.Min(buffer.Length, _left)];
        if (buffer.IsEmpty)
            return 0;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(s_silenceMax);
        int read;
        try
        {
            FaultPoints.Pass("read", store);
            read = await (_hashed ?? source).ReadAsync(buffer, limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (!cancellationToken.IsCancellationRequested)
        {
            BrokeOff?.Invoke(cause);
            var reason = limit.IsCancellationRequested
                ? "It has sent nothing for a minute."
                : StoreErrors.WithCauses(cause);
            throw new DownloadException($"The file store '{store}' has broken off: {reason}", cause);
        }

        if (read > 0 && (read < _left || _hashed is null || _hashed.Sha256 == sha256))
        {
            _left -= read;
            return read;
        }

        if (read == 0 && MayEndEarly)
            return 0;
        lost?.Invoke();
        throw read == 0
            ? new DownloadException($"The file store '{store}' lacks the last {_left} bytes of the file.")
            : DownloadException.OfDamage(store);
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
