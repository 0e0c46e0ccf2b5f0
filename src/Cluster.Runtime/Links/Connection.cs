using System.IO.Pipelines;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace ActorCluster.Links;

/// <summary>Frames to and from a node that has shown the secret.</summary>
/// <remarks>One may read while one writes; anybody may dispose, which ends both.</remarks>
internal sealed class Connection(SslStream stream, long frameBytesMax) : IDisposable
{
    /// <summary>The most that TLS puts into one record.</summary>
    private const int RecordBytes = 16 * 1024;

    private readonly PipeReader _reader = PipeReader.Create(stream, new(bufferSize: RecordBytes));
    private readonly PipeWriter _writer = PipeWriter.Create(stream, new(minimumBufferSize: RecordBytes));

    /// <summary>Whether this is how a connection ends, or fails to begin.</summary>
    public static bool IsBreak(Exception cause) =>
        cause
            is IOException
                or SocketException
                or AuthenticationException
                or OperationCanceledException
                or InvalidOperationException
                or InvalidDataException;

    /// <summary>Hands over frames until <paramref name="wantsMore"/> says no.</summary>
    /// <exception cref="IOException">It has ended.</exception>
    public async Task ReadAsync(Func<byte[], bool> wantsMore, CancellationToken cancel = default)
    {
        for (var goesOn = true; goesOn; )
        {
            var read = await _reader.ReadAsync(cancel).ConfigureAwait(false);
            var rest = read.Buffer;
            while (goesOn && Frames.Take(ref rest, frameBytesMax) is { } frame)
                goesOn = frame.Length == 0 || wantsMore(frame);
            _reader.AdvanceTo(rest.Start, goesOn ? rest.End : rest.Start);
            if (goesOn && read.IsCompleted)
                throw new IOException("The other end has hung up.");
        }
    }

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

    /// <summary>It leaves with the next <see cref="FlushAsync"/>.</summary>
    public void Write(ReadOnlySpan<byte> frame) => Frames.Write(_writer, frame);

    public ValueTask<FlushResult> FlushAsync(CancellationToken cancel = default) => _writer.FlushAsync(cancel);

    /// <summary>Passes on what arrives, no faster than the other takes it, until either ends.</summary>
    public async Task PassToAsync(Connection other, CancellationToken cancel) =>
        await _reader.CopyToAsync(other._writer, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public void Dispose() => stream.Dispose();
}
