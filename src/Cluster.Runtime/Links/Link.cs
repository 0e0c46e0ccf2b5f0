using System.Threading.Channels;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorCluster.Links;

/// <summary>A connection as Akka.Remote uses it. Frames that gather while one write is under way leave in the next. Thread-safe.</summary>
internal sealed class Link(Connection connection, Address local, Address remote) : AssociationHandle(local, remote)
{
    /// <summary>Beyond that Akka.Remote is told to try later.</summary>
    public const int UnsentBytesMax = 8 << 20;

    private const int BatchBytes = 64 * 1024;

    private static readonly TimeSpan LastFramesWithin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TakenWithin = TimeSpan.FromSeconds(30);

    private readonly Channel<ByteString> _unsent = Channel.CreateUnbounded<ByteString>(new() { SingleReader = true });
    private readonly TaskCompletionSource _hungUp = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _unsentBytes;
    private long _heardAt = Environment.TickCount64;

    /// <summary>By this node. Whose the others are only Akka.Remote knows.</summary>
    public bool IsDialled { get; init; }

    /// <summary>This node has dialled it through another.</summary>
    public bool IsDetour { get; init; }

    public TimeSpan SilentFor => TimeSpan.FromMilliseconds(Environment.TickCount64 - Volatile.Read(ref _heardAt));

    public override bool Write(ByteString payload)
    {
        if (Volatile.Read(ref _unsentBytes) >= UnsentBytesMax || !_unsent.Writer.TryWrite(payload))
            return false;
        Interlocked.Add(ref _unsentBytes, payload.Length);
        return true;
    }

    [Obsolete("For Akka.Remote; call HangUp.")]
    public override void Disassociate() => HangUp();

    /// <summary>Sends what is left, and ends. To Akka.Remote the connection has broken, and it dials again.</summary>
    public void HangUp()
    {
        _unsent.Writer.TryComplete();
        _hungUp.TrySetResult();
    }

    /// <summary>A little later, since an owner that stops in good order has a last word.</summary>
    public async Task HangUpAfterAsync(Task abandoned)
    {
        await Task.WhenAny(abandoned, _hungUp.Task).ConfigureAwait(false);
        await _hungUp.Task.WaitAsync(LastFramesWithin).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        HangUp();
    }

    /// <summary>Carries frames until the connection is closed.</summary>
    /// <param name="first">What was read from it already.</param>
    /// <param name="warn">Told what an operator must mend.</param>
    public async Task RunAsync(byte[]? first, Action<string> warn)
    {
        var sent = SendAsync();
        _ = ReceiveAsync(first, warn);
        await Task.WhenAny(sent, _hungUp.Task).ConfigureAwait(false);
        await sent.WaitAsync(LastFramesWithin).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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
        catch (Exception cause) when (Connection.IsBreak(cause))
        {
            // What has arrived is still to be read: it may say why the other has gone.
            await _hungUp.Task.WaitAsync(LastFramesWithin).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ReceiveAsync(byte[]? first, Action<string> warn)
    {
        IHandleEventListener? listener = null;
        try
        {
            listener = await ReadHandlerSource
                .Task.WaitAsync(TakenWithin)
                .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            if (first is not null)
                Hear(first);
            await connection.ReadAsync(Hear).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is TimeoutException || Connection.IsBreak(cause))
        {
            if (cause is InvalidDataException)
                warn($"The link with {RemoteAddress} is ended: {cause.Message}. Give all nodes the same.");
        }
        finally
        {
            HangUp();
            listener?.Notify(new Disassociated(DisassociateInfo.Unknown));
        }

        bool Hear(byte[] frame)
        {
            Volatile.Write(ref _heardAt, Environment.TickCount64);
            listener.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(frame)));
            return true;
        }
    }
}
