using System.Net.WebSockets;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Sends a connection's frames: answers first, then the rooms, each from its cursor. Thread-safe.</summary>
/// <remarks>The pump is the loop that sends. At most one runs, and none while there is nothing to send.</remarks>
internal sealed class SessionWriter(GatewaySession session, WebSocket socket, CancellationTokenSource closed)
    : IThreadPoolWorkItem
{
    private const int Idle = 0;
    private const int Running = 1;
    private const int RunningAndToLookAgain = 2;

    private readonly Lock _lock = session.Lock;
    private readonly Queue<byte[]> _answers = new();
    private readonly Queue<RoomCursor> _dirty = new();
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private StreamFramer? _framer;
    private TaskCompletionSource? _roomy;
    private volatile bool _isClosing;
    private int _answerBytes;
    private int _pump;
    private long _sendingSince = long.MaxValue; // In ticks, since a TimeSpan cannot be written atomically.
    private TimeSpan _fullSince = TimeSpan.MaxValue;

    private enum Sent
    {
        Something,
        Nothing,

        /// <summary>Everything, and the session is to close.</summary>
        Last,
    }

    /// <summary>No further frame is queued, and none is read.</summary>
    public bool IsClosing => _isClosing;

    /// <summary>Completes when the last frame is sent, or the connection has broken.</summary>
    public Task Drained => _drained.Task;

    /// <summary>Queues a frame. While more than <see cref="GatewayLimits.UnsentBytes"/> wait, nothing is read from the client.</summary>
    public void Send(byte[] frame)
    {
        lock (_lock)
        {
            if (_isClosing)
                return;
            Queue(frame);
        }

        Wake();
    }

    /// <summary>Queues the last frame, <paramref name="atOnce"/> in place of all that wait.</summary>
    public void Finish(byte[] last, bool atOnce = false)
    {
        lock (_lock)
        {
            if (_isClosing)
                return;
            if (atOnce)
            {
                _answers.Clear();
                _answerBytes = 0;
            }

            Queue(last);
            _isClosing = true;
        }

        Wake();
    }

    /// <summary>Sends what waits, and closes.</summary>
    public void Close()
    {
        lock (_lock)
            _isClosing = true;
        Wake();
    }

    /// <summary>A room has new items. Sends them on this thread, if no other one is sending.</summary>
    public void LookAt(RoomCursor cursor, RoomRelay relay)
    {
        if (cursor.IsDirty)
            return; // The pump has not begun to look.
        if (Interlocked.CompareExchange(ref _pump, Running, Idle) == Idle)
            SendShared(cursor, relay);
        else if (Enqueue(cursor) && MustStartPump())
            _ = PumpAsync(ValueTask.CompletedTask);
    }

    /// <summary>Has the pump look at a subscription, on another thread.</summary>
    public void MarkDirty(RoomCursor cursor)
    {
        if (Enqueue(cursor))
            Wake();
    }

    /// <summary>Waits while the client takes its answers more slowly than it asks.</summary>
    public Task UntilRoomyAsync()
    {
        lock (_lock)
        {
            if (_isClosing || _answerBytes <= GatewayLimits.UnsentBytes)
                return Task.CompletedTask;
            _roomy ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _roomy.Task.WaitAsync(closed.Token);
        }
    }

    /// <summary>One frame has waited for too long, or too many have.</summary>
    public bool IsTooSlow(TimeSpan now)
    {
        var limit = GatewayLimits.UnsentFor;
        lock (_lock)
            return now.Ticks - Volatile.Read(ref _sendingSince) >= limit.Ticks || now - _fullSince >= limit;
    }

    void IThreadPoolWorkItem.Execute() => _ = PumpAsync(ValueTask.CompletedTask);

    /// <summary>The fast path: sends the frames that another session has made of the same items, without this session's lock.</summary>
    private void SendShared(RoomCursor cursor, RoomRelay relay)
    {
        try
        {
            // If the pump was told to look again, an answer goes first.
            while (
                relay.Frame is { } frame
                && cursor.IsPlain
                && frame.After == cursor.After
                && frame.Address == cursor.Room
                && !_isClosing
                && Volatile.Read(ref _pump) == Running
            )
            {
                cursor.After = frame.Last;
                var sending = WriteAsync(frame.Bytes);
                if (!sending.IsCompletedSuccessfully)
                {
                    _ = PumpAsync(sending, cursor);
                    return;
                }

                sending.GetAwaiter().GetResult(); // It does not wait, but returns a pooled source.
            }
        }
        catch (Exception cause)
        {
            _ = PumpAsync(ValueTask.FromException(cause));
            return;
        }

        if (
            cursor.IsPlain
            && cursor.After >= relay.Newest
            && Interlocked.CompareExchange(ref _pump, Idle, Running) == Running
        )
            return;
        Enqueue(cursor);
        _ = PumpAsync(ValueTask.CompletedTask);
    }

    private void Queue(byte[] frame)
    {
        _answers.Enqueue(frame);
        _answerBytes += frame.Length;
        if (_answerBytes > GatewayLimits.UnsentBytes && _fullSince == TimeSpan.MaxValue)
            _fullSince = session.Now;
    }

    /// <summary>False if it waits already, or has ended.</summary>
    private bool Enqueue(RoomCursor cursor)
    {
        lock (_lock)
        {
            if (cursor.IsDirty || cursor.HasEnded)
                return false;
            cursor.IsDirty = true;
            _dirty.Enqueue(cursor);
            return true;
        }
    }

    private void Wake()
    {
        // The thread's own queue gives a sixth more deliveries than the global one.
        if (MustStartPump())
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: true);
    }

    /// <summary>True if the caller is to start the pump; else the pump looks again by itself.</summary>
    private bool MustStartPump()
    {
        while (true)
        {
            switch (Interlocked.CompareExchange(ref _pump, Running, Idle))
            {
                case Idle:
                    return true;
                case RunningAndToLookAgain:
                    return false;
                default:
                    if (Interlocked.CompareExchange(ref _pump, RunningAndToLookAgain, Running) == Running)
                        return false;
                    break; // It has just ended, or was told by another thread.
            }
        }
    }

    /// <param name="before">What is being sent already.</param>
    /// <param name="of">The subscription that it belongs to.</param>
    private async Task PumpAsync(ValueTask before, RoomCursor? of = null)
    {
        try
        {
            await before.ConfigureAwait(false);
            of?.SentAt = session.Now;
            while (true)
            {
                switch (await SendNextAsync().ConfigureAwait(false))
                {
                    case Sent.Last:
                        if (socket.State is WebSocketState.Open or WebSocketState.CloseReceived)
                            await socket
                                .CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, closed.Token)
                                .ConfigureAwait(false);
                        _drained.TrySetResult();
                        closed.CancelAfter(2 * GatewaySession.CloseWithin); // A client may never close its side.
                        return;
                    case Sent.Nothing:
                        if (Interlocked.CompareExchange(ref _pump, Idle, Running) == Running)
                            return;
                        Interlocked.Exchange(ref _pump, Running);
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
        lock (_lock)
        {
            _isClosing = true;
            _answers.Clear();
        }

        socket.Abort(); // Ends the reader, after which the session cleans up.
        _drained.TrySetResult();
        return closed.CancelAsync();
    }

    private async ValueTask<Sent> SendNextAsync()
    {
        byte[]? answer;
        RoomCursor? cursor = null;
        TaskCompletionSource? roomy = null;
        lock (_lock)
        {
            if (_answers.TryDequeue(out answer))
            {
                _answerBytes -= answer.Length;
                if (_answerBytes <= GatewayLimits.UnsentBytes / 2)
                {
                    _fullSince = TimeSpan.MaxValue;
                    roomy = _roomy;
                    _roomy = null;
                }
            }
            else if (_isClosing)
            {
                return Sent.Last; // Seen in the same step as the empty queue: a last frame queued between two looks would be lost.
            }
            else if (_dirty.TryDequeue(out cursor))
            {
                cursor.IsDirty = false;
            }
        }

        roomy?.TrySetResult();
        if (answer is not null)
        {
            await WriteAsync(answer).ConfigureAwait(false);
            return Sent.Something;
        }

        if (cursor is null)
            return Sent.Nothing;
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

        if (cursor is { Relay.Drafts.IsEmpty: false, HasLeft: false, HasEnded: false })
        {
            foreach (var growth in cursor.TakeGrowth())
                await WriteAsync(ServerFrames.Grow(growth, cursor.Room)).ConfigureAwait(false);
        }

        session.Subscriptions.TakeTurns(cursor);
        return Sent.Something;
    }

    private ValueTask WriteAsync(ReadOnlyMemory<byte> frame)
    {
        // With a token, each send takes the socket's slow path.
        var sending = socket.SendAsync(frame, WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None);
        return sending.IsCompleted ? sending : UntilSentAsync(sending); // Usually at once, and then no clock is read.
    }

    private async ValueTask UntilSentAsync(ValueTask sending)
    {
        Volatile.Write(ref _sendingSince, session.Now.Ticks);
        using (closed.Token.Register(socket.Abort))
            await sending.ConfigureAwait(false);
        Volatile.Write(ref _sendingSince, long.MaxValue);
    }
}
