using System.IO.Pipelines;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace ActorCluster.Links;

/// <summary>
/// A TLS connection that carries frames to and from a node that has proved that it knows the cluster secret.
/// </summary>
/// <remarks>
/// One read and one write may run concurrently. Any thread may dispose the connection, which ends both.
/// </remarks>
internal sealed class Connection(SslStream stream, long frameBytesMax) : IDisposable
{
    /// <summary>The maximum payload of one TLS record.</summary>
    private const int RecordBytes = 16 * 1024;

    private readonly PipeReader _reader = PipeReader.Create(stream, new(bufferSize: RecordBytes));
    private readonly PipeWriter _writer = PipeWriter.Create(stream, new(minimumBufferSize: RecordBytes));

    /// <summary>Whether the exception means that a connection has ended, or could not be established.</summary>
    public static bool IsConnectionFailure(Exception cause) =>
        cause
            is IOException
                or SocketException
                or AuthenticationException
                or OperationCanceledException
                or InvalidOperationException
                or InvalidDataException;

    /// <summary>Passes each frame that is not empty to <paramref name="onFrame"/>, until that returns false.</summary>
    /// <exception cref="IOException">The connection has ended.</exception>
    public async Task ReadAsync(Func<byte[], bool> onFrame, CancellationToken cancel = default)
    {
        for (var keepReading = true; keepReading; )
        {
            var read = await _reader.ReadAsync(cancel).ConfigureAwait(false);
            var rest = read.Buffer;
            while (keepReading && Frames.Take(ref rest, frameBytesMax) is { } frame)
                keepReading = frame.Length == 0 || onFrame(frame);
            _reader.AdvanceTo(rest.Start, keepReading ? rest.End : rest.Start);
            if (keepReading && read.IsCompleted)
                throw new IOException("The other end has closed the connection.");
        }
    }

    /// <summary>Reads the next frame.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception" />
    public async Task<byte[]> ReadOneAsync(CancellationToken cancel)
    {
        byte[] first = [];
        await ReadAsync(Keep, cancel).ConfigureAwait(false);
        return first;

        bool Keep(byte[] frame)
        {
            first = frame;
            return false;
        }
    }

    /// <summary>Buffers a frame. It is sent with the next <see cref="FlushAsync"/>.</summary>
    public void Write(ReadOnlySpan<byte> frame) => Frames.Write(_writer, frame);

    public ValueTask<FlushResult> FlushAsync(CancellationToken cancel = default) => _writer.FlushAsync(cancel);

    /// <summary>
    /// Copies all incoming bytes to another connection, with backpressure, until either connection ends.
    /// </summary>
    public async Task CopyToAsync(Connection other, CancellationToken cancel) =>
        await _reader.CopyToAsync(other._writer, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public void Dispose() => stream.Dispose();
}
