using System.Threading.Channels;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorCluster.Links;

/// <summary>
/// Adapts a <see cref="Connection"/> to an association handle of Akka.Remote. Frames that queue up during one write are
/// sent together in the next. Thread-safe.
/// </summary>
internal sealed class Link(Connection connection, Address local, Address remote) : AssociationHandle(local, remote)
{
    /// <summary>
    /// With this many bytes queued, <see cref="Write"/> returns false, which makes Akka.Remote retry later.
    /// </summary>
    public const int UnsentBytesMax = 8 << 20;

    /// <summary>Queued frames are collected into one write until they reach this size.</summary>
    private const int BatchBytes = 64 * 1024;

    /// <summary>How long a closing link may take to send or receive its last frames.</summary>
    private static readonly TimeSpan LastFramesTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The link is closed if Akka.Remote has not registered a listener for its frames by then.</summary>
    private static readonly TimeSpan ListenerTimeout = TimeSpan.FromSeconds(30);

    private readonly Channel<ByteString> _unsent = Channel.CreateUnbounded<ByteString>(new() { SingleReader = true });
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _unsentBytes;
    private bool _wasWritten;
    private long _lastReceivedAt = Environment.TickCount64;

    /// <summary>
    /// Whether this node has opened the link. Only then does the remote address identify the peer: for an inbound link,
    /// it is just the socket's source address.
    /// </summary>
    public bool IsOutbound { get; init; }

    /// <summary>Whether this node has opened the link through an intermediate node.</summary>
    public bool IsRelayed { get; init; }

    /// <summary>The time since the last frame arrived.</summary>
    public TimeSpan SilentFor =>
        TimeSpan.FromMilliseconds(Environment.TickCount64 - Volatile.Read(ref _lastReceivedAt));

    public override bool Write(ByteString payload)
    {
        // Akka.Remote repeats a refused handshake until its timeout, and meanwhile ignores that the link has closed. So
        // a closed link accepts that frame too.
        var isHandshake = !Interlocked.Exchange(ref _wasWritten, true);
        if (Volatile.Read(ref _unsentBytes) >= UnsentBytesMax || !_unsent.Writer.TryWrite(payload))
            return isHandshake;
        Interlocked.Add(ref _unsentBytes, payload.Length);
        return true;
    }

    [Obsolete("For Akka.Remote; call HangUp.")]
    public override void Disassociate() => HangUp();

    /// <summary>
    /// Sends the queued frames and closes the link. Akka.Remote sees a broken connection, and reconnects.
    /// </summary>
    public void HangUp()
    {
        _unsent.Writer.TryComplete();
        _closed.TrySetResult();
    }

    /// <summary>
    /// Closes the link shortly after the actor that requested it has stopped. The delay lets an actor that stops
    /// gracefully send its last frame.
    /// </summary>
    public async Task HangUpAfterAsync(Task abandoned)
    {
        await Task.WhenAny(abandoned, _closed.Task).ConfigureAwait(false);
        await _closed.Task.WaitAsync(LastFramesTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        HangUp();
    }

    /// <summary>Sends and receives frames until the connection is closed.</summary>
    /// <param name="first">A frame that was already read from the connection; null for none.</param>
    /// <param name="warn">Logs a problem that an operator must fix.</param>
    public async Task RunAsync(byte[]? first, Action<string> warn)
    {
        var sending = SendAsync();
        _ = ReceiveAsync(first, warn);
        await Task.WhenAny(sending, _closed.Task).ConfigureAwait(false);
        await sending.WaitAsync(LastFramesTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        connection.Dispose();
    }

    private async Task SendAsync()
    {
        try
        {
            while (await _unsent.Reader.WaitToReadAsync().ConfigureAwait(false))
            {
                var bytes = 0;
                for (; bytes < BatchBytes && _unsent.Reader.TryRead(out var frame); bytes += frame.Length)
                    connection.Write(frame.Span);
                await connection.FlushAsync().ConfigureAwait(false);
                Interlocked.Add(ref _unsentBytes, -bytes);
            }
        }
        catch (Exception cause) when (Connection.IsConnectionFailure(cause))
        {
            // Leaves time to read the frames that have already arrived, because they may say why the peer has gone.
            await _closed.Task.WaitAsync(LastFramesTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ReceiveAsync(byte[]? first, Action<string> warn)
    {
        IHandleEventListener? listener = null;
        try
        {
            listener = await ReadHandlerSource
                .Task.WaitAsync(ListenerTimeout)
                .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            if (first is not null)
                Deliver(first);
            await connection.ReadAsync(Deliver).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is TimeoutException || Connection.IsConnectionFailure(cause))
        {
            if (cause is InvalidDataException)
                warn(
                    $"The link with {RemoteAddress} is closed: {cause.Message}. "
                        + "Give all nodes the same maximum-frame-size."
                );
        }
        finally
        {
            HangUp();
            listener?.Notify(new Disassociated(DisassociateInfo.Unknown));
        }

        bool Deliver(byte[] frame)
        {
            Volatile.Write(ref _lastReceivedAt, Environment.TickCount64);
            listener.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(frame)));
            return true;
        }
    }
}
