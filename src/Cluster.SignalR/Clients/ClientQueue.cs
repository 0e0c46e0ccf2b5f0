using System.Buffers;
using Microsoft.AspNetCore.Connections.Abstractions;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>
/// The outgoing message queue of one client of this node. It keeps a slow client from blocking senders. Thread-safe.
/// </summary>
internal sealed class ClientQueue(HubConnectionContext connection, TimeProvider time) : IFlushable
{
    private const int BatchBytes = 16 * 1024;

    // An empty queue that has grown beyond this many slots is trimmed.
    private const int RetainedCapacity = 256;

    private static readonly TimeSpan s_backpressureTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Queue<Payload> _queue = [];

    // Stateful reconnect counts each write as one message, so messages to such a client cannot be batched.
#pragma warning disable CA2252 // The feature is marked as a preview, and only its presence is used.
    private readonly bool _canBatch = connection.Features.Get<IStatefulReconnectFeature>() is null;
#pragma warning restore CA2252

    private Waiters? _waiters;

    // Running totals in bytes: added to the queue, taken from it for writing, and completely written.
    private long _queued;
    private long _taken;
    private long _written;

    // Whether the client has exceeded the backpressure timeout and has not caught up yet.
    private volatile bool _isLagging;
    private bool _isFlushDue;
    private bool _isWriting;

    public bool IsAborted => connection.ConnectionAborted.IsCancellationRequested;

    public IHubProtocol Protocol => connection.Protocol;

    public string ProtocolName { get; } = connection.Protocol.Name;

    /// <summary>The number of queued bytes, excluding the batch that is being written.</summary>
    public long Backlog => Volatile.Read(ref _queued) - Volatile.Read(ref _taken);

    /// <summary>Queues a message.</summary>
    /// <returns>True if the caller must arrange for <see cref="Flush"/> to be called.</returns>
    public bool Add(Payload message)
    {
        lock (_lock)
        {
            _queue.Enqueue(message);
            _queued += message.Bytes.Length;
            if (_isFlushDue || _isWriting)
                return false;
            return _isFlushDue = true;
        }
    }

    /// <summary>
    /// Starts writing on this thread. Completes when all messages added so far are written, or the connection has
    /// ended.
    /// </summary>
    public Task FlushAsync()
    {
        Flush();
        lock (_lock)
            return _written >= _queued ? Task.CompletedTask : (_waiters ??= new()).Add(_queued, TimeSpan.MaxValue);
    }

    /// <summary>
    /// Flushes and waits, to apply backpressure to the sender. After a client has exceeded the timeout once, senders do
    /// not wait for it again until it has caught up.
    /// </summary>
    public async ValueTask FlushWithBackpressureAsync()
    {
        if (_isLagging)
        {
            Flush();
            return;
        }
        var written = FlushAsync();
        await written.WaitAsync(s_backpressureTimeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (written.IsCompleted)
            return;
        lock (_lock)
            _isLagging = _isWriting;
    }

    public void Flush()
    {
        lock (_lock)
        {
            _isFlushDue = false;
            if (_isWriting || _queue.Count == 0)
                return;
            _isWriting = true;
        }
        _ = WriteAllAsync();
    }

    /// <summary>Drops the messages that have not been written.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _queue.Clear();
            _written = _taken = _queued;
            _waiters?.Release(_written);
        }
    }

    /// <summary>
    /// Writes the queued messages and a close message with the reason, and closes the connection. If the client does
    /// not read them in time, its transport is aborted.
    /// </summary>
    public async Task CloseAsync(string? reason, bool allowReconnect)
    {
        var closeSent = SendCloseAsync();
        await closeSent
            .WaitAsync(s_closeTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (!closeSent.IsCompletedSuccessfully)
            connection.Features.Get<IConnectionLifetimeFeature>()?.Abort();
        // Abort() would make SignalR send a close message of its own, which forbids reconnecting. So a client that may
        // reconnect is closed with RequestClose() instead.
        if (allowReconnect && connection.Features.Get<IConnectionLifetimeNotificationFeature>() is { } lifetime)
            lifetime.RequestClose();
        else
            connection.Abort();
        Clear();

        async Task SendCloseAsync()
        {
            // Yield first, because the caller holds NodeContext.Gate.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            await FlushAsync().ConfigureAwait(false);
            await connection.WriteAsync(new CloseMessage(reason, allowReconnect)).ConfigureAwait(false);
        }
    }

    private async Task WriteAllAsync()
    {
        while (TakeBatch(out var rented) is { } batch)
        {
            try
            {
                await connection.WriteAsync(batch).ConfigureAwait(false);
            }
            catch (Exception)
            {
                // The client has missed a message, so abort its connection, as SignalR does when one of its own writes
                // fails.
                connection.Abort();
            }
            if (rented is not null)
                ArrayPool<byte>.Shared.Return(rented);
        }
    }

    /// <summary>
    /// Records that the previous batch is written, and returns the next one, or null if the queue is empty.
    /// </summary>
    /// <param name="rented">The batch's buffer, if it is from the pool.</param>
    private SerializedHubMessage? TakeBatch(out byte[]? rented)
    {
        rented = null;
        lock (_lock)
        {
            _written = _taken;
            _waiters?.Release(_written);
            if (!_queue.TryDequeue(out var first))
            {
                _isWriting = false;
                _isLagging = false;
                if (_queue.EnsureCapacity(0) > RetainedCapacity)
                    _queue.TrimExcess(); // .NET 8 has no Queue.Capacity.
                return null;
            }
            var bytes = first.Bytes.Length;
            _taken += bytes;
            if (!_canBatch || !NextFits(bytes))
                return first.Message;

            rented = ArrayPool<byte>.Shared.Rent(BatchBytes);
            first.Bytes.Span.CopyTo(rented);
            while (NextFits(bytes))
            {
                var next = _queue.Dequeue().Bytes.Span;
                next.CopyTo(rented.AsSpan(bytes));
                bytes += next.Length;
                _taken += next.Length;
            }
            return new Payload(ProtocolName, rented.AsMemory(0, bytes)).Message;
        }
    }

    private bool NextFits(int bytes) => _queue.TryPeek(out var next) && bytes + next.Bytes.Length <= BatchBytes;
}
