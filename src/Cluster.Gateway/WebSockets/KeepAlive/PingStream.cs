namespace ActorCluster.Gateway;

/// <summary>The stream below a WebSocket. It lets the gateway send pings and notice their pongs.</summary>
/// <remarks>
/// A .NET WebSocket pings only from a timer of its own, and thousands of those wake a node all the time. So the gateway
/// sends an empty binary message, which its protocol never uses, and this stream turns that frame into a ping. The
/// socket thus orders it among the other frames.
/// </remarks>
internal sealed class PingStream(Stream inner) : Stream
{
    private static readonly byte[] s_emptyBinaryFrame = [0x82, 0];
    private static readonly byte[] s_pingFrame = [0x89, 0];

    private volatile bool _hasReceived;

    public override bool CanRead => inner.CanRead;

    public override bool CanWrite => inner.CanWrite;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Returns whether the client has sent anything since the last call.</summary>
    public bool TakeReceived()
    {
        if (!_hasReceived)
            return false;
        _hasReceived = false;
        return true;
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _hasReceived = true; // A read begins only after the previous one has returned data.
        return inner.ReadAsync(buffer, cancellationToken);
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        inner.WriteAsync(buffer.Span.SequenceEqual(s_emptyBinaryFrame) ? s_pingFrame : buffer, cancellationToken);

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken) => inner.FlushAsync(cancellationToken);

    public override void Flush() => inner.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            inner.Dispose();
        base.Dispose(disposing);
    }
}
