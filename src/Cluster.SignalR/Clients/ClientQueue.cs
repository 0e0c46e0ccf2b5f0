using System.Buffers;
using Microsoft.AspNetCore.Connections.Abstractions;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>The messages that wait for one client of this node, so that no sender waits for it. Thread-safe.</summary>
internal sealed class ClientQueue(HubConnectionContext connection, TimeProvider time) : IFlushable
{
    private const int BatchBytes = 16 * 1024;
    private const int KeptEntries = 256;

    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_closeWithin = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Queue<Payload> _queue = [];

    // Stateful reconnect counts each write as one message, so those of such a client cannot be joined.
#pragma warning disable CA2252 // The feature is marked as a preview, and only its presence is used.
    private readonly bool _joinsMessages = connection.Features.Get<IStatefulReconnectFeature>() is null;
#pragma warning restore CA2252

    private Waiters? _waiters;
    private long _queued;
    private long _taken;
    private long _written;
    private volatile bool _isLagging;
    private bool _isFlushDue;
    private bool _isWriting;

    public bool IsAborted => connection.ConnectionAborted.IsCancellationRequested;

    public IHubProtocol Protocol => connection.Protocol;

    public string ProtocolName { get; } = connection.Protocol.Name;

    /// <summary>The bytes that wait behind those being written.</summary>
    public long Backlog => Volatile.Read(ref _queued) - Volatile.Read(ref _taken);

    /// <returns>True if the caller must see to it that <see cref="Flush"/> is called.</returns>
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

    /// <summary>Begins to write on this thread. Completes when all that was added is written, or the connection has ended.</summary>
    public Task FlushAsync()
    {
        Flush();
        lock (_lock)
            return _written >= _queued ? Task.CompletedTask : (_waiters ??= new()).Add(_queued, TimeSpan.MaxValue);
    }

    /// <summary>Like <see cref="FlushAsync"/>, but a client that takes too long is not waited for again until it has caught up.</summary>
    public async ValueTask KeepPaceAsync()
    {
        if (_isLagging)
        {
            Flush();
            return;
        }
        var written = FlushAsync();
        await written.WaitAsync(s_patience, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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

    /// <summary>Drops what has not been written.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _queue.Clear();
            _written = _taken = _queued;
            _waiters?.Release(_written);
        }
    }

    /// <summary>Writes what is queued and then the reason. A client that does not take them in time loses its transport.</summary>
    public async Task CloseAsync(string? reason, bool allowReconnect)
    {
        var told = TellAsync();
        await told.WaitAsync(s_closeWithin)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (!told.IsCompletedSuccessfully)
            connection.Features.Get<IConnectionLifetimeFeature>()?.Abort();
        // After an abort, SignalR adds a close message of its own that forbids reconnecting.
        if (allowReconnect && connection.Features.Get<IConnectionLifetimeNotificationFeature>() is { } lifetime)
            lifetime.RequestClose();
        else
            connection.Abort();
        Clear();

        async Task TellAsync()
        {
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // The caller holds the gate.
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
                connection.Abort(); // The stream has a hole. SignalR handles the failures of its own writes in the same way.
            }
            if (rented is not null)
                ArrayPool<byte>.Shared.Return(rented);
        }
    }

    /// <summary>Also notes that the batch before is written.</summary>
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
                if (_queue.EnsureCapacity(0) > KeptEntries)
                    _queue.TrimExcess(); // .NET 8 has no Queue.Capacity.
                return null;
            }
            var bytes = first.Bytes.Length;
            _taken += bytes;
            if (!_joinsMessages || !NextFits(bytes))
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
