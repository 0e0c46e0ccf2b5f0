using System.Net.WebSockets;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// Sends a connection's frames: first the queued replies and notifications, then the items of each room from its
/// cursor. Thread-safe.
/// </summary>
/// <remarks>
/// The <i>pump</i> is the send loop. At most one pump runs at a time, and none while there is nothing to send.
/// </remarks>
internal sealed class SessionWriter(GatewaySession session, WebSocket socket, CancellationTokenSource closed)
    : IThreadPoolWorkItem
{
    // The states of the pump. RunningWithNewWork means that work arrived while the pump was running, so it must check
    // the queues again before it stops.
    private const int Idle = 0;
    private const int Running = 1;
    private const int RunningWithNewWork = 2;

    private readonly Lock _lock = session.Lock;
    private readonly Queue<byte[]> _queuedFrames = new();
    private readonly Queue<RoomCursor> _dirtyCursors = new();
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private StreamFramer? _framer;
    private TaskCompletionSource? _capacityAvailable;
    private volatile bool _isClosing;
    private volatile bool _isPingDue;
    private int _queuedBytes;
    private int _pumpState;

    /// <summary>
    /// When the send that is blocked began; <see cref="long.MaxValue"/> if none is blocked. It is in ticks, because a
    /// <see cref="TimeSpan"/> cannot be written atomically.
    /// </summary>
    private long _sendingSince = long.MaxValue;

    /// <summary>When the send queue became full; <see cref="TimeSpan.MaxValue"/> if it is not full.</summary>
    private TimeSpan _fullSince = TimeSpan.MaxValue;

    private enum SendResult
    {
        DidWork,
        NoWork,

        /// <summary>All frames are sent, and the connection must be closed.</summary>
        Last,
    }

    /// <summary>True once the connection is closing. No further frame is queued or read.</summary>
    public bool IsClosing => _isClosing;

    /// <summary>Completes when the last frame is sent, or the connection has broken.</summary>
    public Task Drained => _drained.Task;

    /// <summary>
    /// Queues a frame. While more than <see cref="GatewayLimits.UnsentBytes"/> are queued, nothing is read from the
    /// client.
    /// </summary>
    public void Send(byte[] frame)
    {
        lock (_lock)
        {
            if (_isClosing)
                return;
            QueueFrame(frame);
        }

        Wake();
    }

    /// <summary>Sends a ping through the <see cref="PingStream"/>, ahead of the queued frames.</summary>
    public void Ping()
    {
        _isPingDue = true;
        Wake();
    }

    /// <summary>
    /// Queues the last frame and starts closing. If <paramref name="dropQueued"/> is true, the frames that are already
    /// queued are dropped.
    /// </summary>
    public void Finish(byte[] last, bool dropQueued = false)
    {
        lock (_lock)
        {
            if (_isClosing)
                return;
            if (dropQueued)
                ClearQueue();
            QueueFrame(last);
            _isClosing = true;
        }

        Wake();
    }

    /// <summary>Drops the queued frames, and accepts no more.</summary>
    public void Discard()
    {
        lock (_lock)
        {
            _isClosing = true;
            ClearQueue();
        }
    }

    /// <summary>Sends the queued frames, and then closes the connection.</summary>
    public void Close()
    {
        lock (_lock)
            _isClosing = true;
        Wake();
    }

    /// <summary>Sends a room's new items, on the calling thread unless the pump is already running.</summary>
    public void SendNewItems(RoomCursor cursor, RoomFanout fanout)
    {
        if (cursor.IsDirty)
            return; // The subscription is still queued, so the pump will see the new items.
        if (Interlocked.CompareExchange(ref _pumpState, Running, Idle) == Idle)
            SendShared(cursor, fanout);
        else if (TryQueueCursor(cursor) && MustStartPump())
            _ = PumpAsync(ValueTask.CompletedTask);
    }

    /// <summary>Queues a subscription for the pump, which checks it on another thread.</summary>
    public void MarkDirty(RoomCursor cursor)
    {
        if (TryQueueCursor(cursor))
            Wake();
    }

    /// <summary>
    /// Waits until the send queue has capacity. This applies backpressure to a client that requests faster than it
    /// reads.
    /// </summary>
    public Task WaitForCapacityAsync()
    {
        lock (_lock)
        {
            if (_isClosing || _queuedBytes <= GatewayLimits.UnsentBytes)
                return Task.CompletedTask;
            _capacityAvailable ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _capacityAvailable.Task.WaitAsync(closed.Token);
        }
    }

    /// <summary>
    /// Returns true if one send has been blocked, or the queue has been full, for longer than the send timeout.
    /// </summary>
    public bool IsTooSlow(TimeSpan now)
    {
        var limit = GatewayLimits.SendTimeout;
        lock (_lock)
            return now.Ticks - Volatile.Read(ref _sendingSince) >= limit.Ticks || now - _fullSince >= limit;
    }

    void IThreadPoolWorkItem.Execute() => _ = PumpAsync(ValueTask.CompletedTask);

    /// <summary>
    /// The fast path: sends frames that another session has already encoded for the same items, without taking this
    /// session's lock.
    /// </summary>
    private void SendShared(RoomCursor cursor, RoomFanout fanout)
    {
        try
        {
            // Stop if other work has arrived for the pump, because a queued reply must be sent first.
            while (
                fanout.Frame is { } frame
                && cursor.CanUseFastPath
                && frame.After == cursor.After
                && frame.Address == cursor.Room
                && !_isClosing
                && Volatile.Read(ref _pumpState) == Running
            )
            {
                cursor.After = frame.Last;
                var sending = WriteAsync(frame.Bytes);
                if (!sending.IsCompletedSuccessfully)
                {
                    _ = PumpAsync(sending, cursor);
                    return;
                }

                sending.GetAwaiter().GetResult(); // This does not block. It returns the ValueTask's source to its pool.
            }
        }
        catch (Exception cause)
        {
            _ = PumpAsync(ValueTask.FromException(cause));
            return;
        }

        if (
            cursor.CanUseFastPath
            && cursor.After >= fanout.Newest
            && Interlocked.CompareExchange(ref _pumpState, Idle, Running) == Running
        )
            return;
        TryQueueCursor(cursor);
        _ = PumpAsync(ValueTask.CompletedTask);
    }

    private void ClearQueue()
    {
        session.Buffers.Add(-_queuedBytes);
        _queuedFrames.Clear();
        _queuedBytes = 0;
    }

    private void QueueFrame(byte[] frame)
    {
        session.Buffers.Add(frame.Length);
        _queuedFrames.Enqueue(frame);
        _queuedBytes += frame.Length;
        if (_queuedBytes > GatewayLimits.UnsentBytes && _fullSince == TimeSpan.MaxValue)
            _fullSince = session.Now;
    }

    /// <summary>Adds a subscription to the pump's queue. Returns false if it is already queued or has ended.</summary>
    private bool TryQueueCursor(RoomCursor cursor)
    {
        lock (_lock)
        {
            if (cursor.IsDirty || cursor.HasEnded)
                return false;
            cursor.IsDirty = true;
            _dirtyCursors.Enqueue(cursor);
            return true;
        }
    }

    private void Wake()
    {
        // In measurements, the thread's local work queue gave about a sixth more messages per second than the global
        // queue.
        if (MustStartPump())
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: true);
    }

    /// <summary>
    /// Returns true if the caller must start the pump. Otherwise the running pump is flagged to check for work again.
    /// </summary>
    private bool MustStartPump()
    {
        while (true)
        {
            switch (Interlocked.CompareExchange(ref _pumpState, Running, Idle))
            {
                case Idle:
                    return true;
                case RunningWithNewWork:
                    return false;
                default:
                    if (Interlocked.CompareExchange(ref _pumpState, RunningWithNewWork, Running) == Running)
                        return false;
                    break; // The pump has just stopped, or another thread has flagged it.
            }
        }
    }

    /// <summary>Sends frames until there is no more work or the connection closes.</summary>
    /// <param name="pendingSend">A send that is already in progress, and that must complete first.</param>
    /// <param name="pendingCursor">The subscription that this send belongs to, if any.</param>
    private async Task PumpAsync(ValueTask pendingSend, RoomCursor? pendingCursor = null)
    {
        try
        {
            await pendingSend.ConfigureAwait(false);
            pendingCursor?.SentAt = session.Now;
            while (true)
            {
                switch (await SendNextAsync().ConfigureAwait(false))
                {
                    case SendResult.Last:
                        if (socket.State is WebSocketState.Open or WebSocketState.CloseReceived)
                            await socket
                                .CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, closed.Token)
                                .ConfigureAwait(false);
                        _drained.TrySetResult();

                        // Limit the wait, because a client might never close its side.
                        closed.CancelAfter(2 * GatewaySession.CloseTimeout);
                        return;
                    case SendResult.NoWork:
                        if (Interlocked.CompareExchange(ref _pumpState, Idle, Running) == Running)
                            return;
                        Interlocked.Exchange(ref _pumpState, Running);
                        break;
                }
            }
        }
        catch (Exception cause)
        {
            await AbortAsync(cause).ConfigureAwait(false);
        }
    }

    private Task AbortAsync(Exception cause)
    {
        if (GatewaySession.IsConnectionFailure(cause) || cause is InvalidOperationException)
            session.Log.ConnectionBroke(session.User, cause.Message);
        else
            session.Log.SessionFailed(cause, session.User);
        Discard();
        socket.Abort(); // This ends the reader, after which the session cleans up.
        _drained.TrySetResult();
        return closed.CancelAsync();
    }

    private async ValueTask<SendResult> SendNextAsync()
    {
        if (_isPingDue)
        {
            _isPingDue = false;
            await WriteAsync(default, WebSocketMessageType.Binary).ConfigureAwait(false);
        }

        byte[]? queuedFrame;
        RoomCursor? cursor = null;
        TaskCompletionSource? capacityAvailable = null;
        lock (_lock)
        {
            if (_queuedFrames.TryDequeue(out queuedFrame))
            {
                _queuedBytes -= queuedFrame.Length;
                session.Buffers.Add(-queuedFrame.Length);
                if (_queuedBytes <= GatewayLimits.UnsentBytes / 2)
                {
                    _fullSince = TimeSpan.MaxValue;
                    capacityAvailable = _capacityAvailable;
                    _capacityAvailable = null;
                }
            }
            else if (_isClosing)
            {
                // Check this under the same lock as the empty queue, or a last frame could be lost.
                return SendResult.Last;
            }
            else if (_dirtyCursors.TryDequeue(out cursor))
            {
                cursor.IsDirty = false;
            }
        }

        capacityAvailable?.TrySetResult();
        if (queuedFrame is not null)
        {
            await WriteAsync(queuedFrame).ConfigureAwait(false);
            return SendResult.DidWork;
        }

        if (cursor is null)
            return SendResult.NoWork;
        _framer ??= new StreamFramer(session);
        if (await _framer.FillAsync(cursor).ConfigureAwait(false))
        {
            try
            {
                await WriteAsync(_framer.Frame.Bytes).ConfigureAwait(false);
            }
            finally
            {
                _framer.Frame.Release();
            }

            cursor.SentAt = session.Now;
        }

        if (cursor is { Fanout.Drafts.IsEmpty: false, HasLeft: false, HasEnded: false })
        {
            foreach (var growth in cursor.TakeDraftUpdates())
                await WriteAsync(ServerFrames.Grow(growth, cursor.Room)).ConfigureAwait(false);
        }

        session.Subscriptions.ApplyTransitions(cursor);
        return SendResult.DidWork;
    }

    private ValueTask WriteAsync(ReadOnlyMemory<byte> frame, WebSocketMessageType type = WebSocketMessageType.Text)
    {
        // Pass no cancellation token, which would force the socket's slow path on each send.
        var sending = socket.SendAsync(frame, type, endOfMessage: true, CancellationToken.None);

        // Most sends complete synchronously, and then no clock is read.
        return sending.IsCompleted ? sending : AwaitSlowSendAsync(sending, frame.Length);
    }

    private async ValueTask AwaitSlowSendAsync(ValueTask sending, int bytes)
    {
        var held = (3L * bytes) + GatewayLimits.ServerOutputBytes; // The socket and the web server each have a copy.
        Volatile.Write(ref _sendingSince, session.Now.Ticks);
        using (closed.Token.Register(socket.Abort))
            await session.Buffers.HoldAsync(held, sending.AsTask()).ConfigureAwait(false);
        Volatile.Write(ref _sendingSince, long.MaxValue);
    }
}
