namespace ActorCluster.Files;

/// <summary>An upload did not have the announced length, or its connection broke. It is no fault of a store.</summary>
internal sealed class UploadException(string message, bool isTooLong = false, Exception? cause = null) : Exception(message, cause)
{
    public bool IsTooLong => isTooLong;
}

/// <summary>What a user sends. Its last byte is only given once the source has ended there, so no store completes a wrong file.</summary>
/// <param name="source">Left open.</param>
/// <param name="length">As announced.</param>
internal sealed class UploadStream(Stream source, long length) : ForwardStream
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
        if (buffer.IsEmpty) return 0;
        try
        {
            var read = await source.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
            _received += read;
            if (read == 0) throw new UploadException($"{_received} bytes came");
            if (_received == length && await source.ReadAsync(new byte[1], cancellationToken).ConfigureAwait(false) > 0)
                throw new UploadException($"more than {length} bytes came", isTooLong: true);
            return read;
        }
        catch (Exception cause) when (cause is not (UploadException or OperationCanceledException))
        {
            throw new UploadException("the connection broke", cause: cause);
        }
    }
}
