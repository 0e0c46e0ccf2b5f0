namespace ActorCluster.Files;

/// <summary>An upload did not have the announced length, or its connection broke. It is no fault of a store.</summary>
internal sealed class UploadException(string message, bool isTooLong = false, Exception? cause = null)
    : Exception(message, cause)
{
    public bool IsTooLong => isTooLong;
}

/// <summary>How long an upload may go without a byte, as after a change of networks that closes no connection.</summary>
internal sealed record SilenceLimit(TimeSpan Longest, TimeProvider Clock);

/// <summary>What a user sends. Its last byte is only given once the source has ended there, so no store completes a wrong file.</summary>
/// <param name="source">Left open.</param>
/// <param name="length">As announced.</param>
/// <param name="silence">Limits each wait for the source; null for no limit.</param>
internal sealed class UploadStream(Stream source, long length, SilenceLimit? silence = null) : ForwardStream
{
    private ReadOnlyMemory<byte> _peeked;
    private long _received;

    /// <summary>The first bytes, which are read again afterwards. Call it before any other read.</summary>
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
                throw new UploadException($"{_received} bytes came");
            if (_received == length && await ReadSourceAsync(new byte[1], cancellationToken).ConfigureAwait(false) > 0)
                throw new UploadException($"more than {length} bytes came", isTooLong: true);
            return read;
        }
        catch (Exception cause) when (cause is not (UploadException or OperationCanceledException))
        {
            throw new UploadException("the connection broke", cause: cause);
        }
    }

    private async ValueTask<int> ReadSourceAsync(Memory<byte> buffer, CancellationToken cancel)
    {
        if (silence is null)
            return await source.ReadAsync(buffer, cancel).ConfigureAwait(false);
        using var silent = new CancellationTokenSource(silence.Longest, silence.Clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, silent.Token);
        try
        {
            return await source.ReadAsync(buffer, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested && silent.IsCancellationRequested)
        {
            throw new UploadException($"nothing came for {silence.Longest.TotalSeconds} s");
        }
    }
}
