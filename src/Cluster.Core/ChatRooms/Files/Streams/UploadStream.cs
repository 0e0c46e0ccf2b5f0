namespace ActorCluster.Files;

/// <summary>
/// An upload did not have the announced length, stalled, or lost its connection. This is not a failure of a file store.
/// The message is a clause, which the caller inserts into a sentence that also gives the announced length.
/// </summary>
internal sealed class UploadException(string message, bool isTooLong = false, Exception? cause = null)
    : Exception(message, cause)
{
    public bool IsTooLong => isTooLong;
}

/// <summary>
/// How long an upload may go without receiving a byte, for example after a network change that leaves the connection
/// open.
/// </summary>
internal sealed record UploadIdleTimeout(TimeSpan Duration, TimeProvider Clock);

/// <summary>
/// Reads a user's upload and enforces its announced length. The last byte is returned only after the source has ended
/// there, so a file store never completes a file of the wrong length.
/// </summary>
/// <param name="source">The uploaded bytes. The stream is left open.</param>
/// <param name="length">The announced length.</param>
/// <param name="idleTimeout">The timeout of each read from the source, or null for none.</param>
internal sealed class UploadStream(Stream source, long length, UploadIdleTimeout? idleTimeout = null) : ForwardStream
{
    private ReadOnlyMemory<byte> _peeked;
    private long _received;

    /// <summary>Returns the first bytes without consuming them. Call it before any other read.</summary>
    public async Task<ReadOnlyMemory<byte>> PeekAsync(int count, CancellationToken cancel)
    {
        var head = new byte[Math.Min(count, length)];
        await ReadExactlyAsync(head, cancel).ConfigureAwait(false);
        return _peeked = head;
    }

    /// <exception cref="UploadException">The source is shorter or longer than announced, or has failed.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_peeked.IsEmpty)
        {
            var taken = Math.Min(buffer.Length, _peeked.Length);
            _peeked[..taken].CopyTo(buffer);
            _peeked = _peeked[taken..];
            return taken;
        }

        buffer = buffer[..(int)Math.Min(buffer.Length, length - _received)];
        if (buffer.IsEmpty)
            return 0;
        try
        {
            var read = await ReadSourceAsync(buffer, cancellationToken).ConfigureAwait(false);
            _received += read;
            if (read == 0)
                throw new UploadException($"only {_received} bytes arrived");
            if (_received == length && await ReadSourceAsync(new byte[1], cancellationToken).ConfigureAwait(false) > 0)
                throw new UploadException($"more than {length} bytes arrived", isTooLong: true);
            return read;
        }
        catch (Exception cause) when (cause is not (UploadException or OperationCanceledException))
        {
            throw new UploadException("the connection was lost", cause: cause);
        }
    }

    private async ValueTask<int> ReadSourceAsync(Memory<byte> buffer, CancellationToken cancel)
    {
        if (idleTimeout is null)
            return await source.ReadAsync(buffer, cancel).ConfigureAwait(false);
        using var timeout = new CancellationTokenSource(idleTimeout.Duration, idleTimeout.Clock);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            return await source.ReadAsync(buffer, linked.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested && timeout.IsCancellationRequested)
        {
            throw new UploadException($"no data arrived for {idleTimeout.Duration.TotalSeconds} s");
        }
    }
}
