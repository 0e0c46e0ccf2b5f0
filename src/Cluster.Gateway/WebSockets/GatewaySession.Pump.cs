using System.Net.WebSockets;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What is sent: answers first, then rooms, each from its cursor.</summary>
internal sealed partial class GatewaySession : IThreadPoolWorkItem
{
    private readonly Queue<byte[]> _answers = new();
    private readonly Queue<RoomCursor> _dirty = new();
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource? _roomy;
    private int _answerBytes;
    private int _pump;
    private long _sendingSince = long.MaxValue; // In ticks, since a TimeSpan cannot be written at once.
    private TimeSpan _fullSince = TimeSpan.MaxValue;

    private enum Sent
    {
        Something,
        Nothing,

        /// <summary>Everything, and the session is to close.</summary>
        Last,
    }

    /// <summary>A room has news. Sends it on this thread, if no other one is sending.</summary>
    public void LookAt(RoomCursor cursor, RoomRelay room)
    {
        if (cursor.IsDirty) return; // The pump has not begun to look.
        if (Interlocked.CompareExchange(ref _pump, 1, 0) == 0)
        {
            SendShared(cursor, room);
            return;
        }
        if (Enqueue(cursor) && MustStartPump()) _ = PumpAsync(ValueTask.CompletedTask);
    }

    void IThreadPoolWorkItem.Execute() => _ = PumpAsync(ValueTask.CompletedTask);

    /// <summary>The pump's way for the many: the frame that another session made of the same items, as long as there is one, without this session's lock.</summary>
    private void SendShared(RoomCursor cursor, RoomRelay room)
    {
        try
        {
            while (cursor.IsPlain && room.Frame is { } frame && frame.After == cursor.After && frame.Address == cursor.Room && !_isClosing && Volatile.Read(ref _pump) == 1) // 2: an answer goes first.
            {
                cursor.After = frame.Last;
                var sending = SendAsync(frame.Bytes);
                if (!sending.IsCompletedSuccessfully)
                {
                    _ = PumpAsync(sending, cursor);
                    return;
                }
                sending.GetAwaiter().GetResult(); // Nothing is waited for; what may be pooled behind it goes back.
            }
        }
        catch (Exception cause)
        {
            _ = PumpAsync(ValueTask.FromException(cause));
            return;
        }
        if (cursor.IsPlain && cursor.After >= room.Newest && Interlocked.CompareExchange(ref _pump, 0, 1) == 1) return;
        Enqueue(cursor);
        _ = PumpAsync(ValueTask.CompletedTask);
    }

    /// <summary>Queues a frame. While more than <see cref="GatewayLimits.UnsentBytes"/> wait, nothing more is read from the client.</summary>
    private void Answer(byte[] frame)
    {
        lock (_lock)
        {
            if (_isClosing) return;
            Queue(frame);
        }
        Wake();
    }

    /// <summary>Queues the last frame, <paramref name="atOnce"/> in place of all that wait: nothing is read or sent after it.</summary>
    private void Finish(byte[] last, bool atOnce = false)
    {
        lock (_lock)
        {
            if (_isClosing) return;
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

    private void Queue(byte[] frame)
    {
        _answers.Enqueue(frame);
        _answerBytes += frame.Length;
        if (_answerBytes > GatewayLimits.UnsentBytes && _fullSince == TimeSpan.MaxValue) _fullSince = Now;
    }

    /// <summary>Waits while the client takes its answers more slowly than it asks.</summary>
    private Task UntilRoomyAsync()
    {
        lock (_lock)
        {
            if (_isClosing || _answerBytes <= GatewayLimits.UnsentBytes) return Task.CompletedTask;
            _roomy ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _roomy.Task.WaitAsync(_closed.Token);
        }
    }

    /// <summary>More than it may have waits for too long, or one frame does.</summary>
    private bool IsTooSlow(TimeSpan now)
    {
        lock (_lock) return now.Ticks - Volatile.Read(ref _sendingSince) >= GatewayLimits.UnsentFor.Ticks || now - _fullSince >= GatewayLimits.UnsentFor;
    }

    private void MarkDirty(RoomCursor cursor)
    {
        if (Enqueue(cursor)) Wake();
    }

    /// <summary>False when it waits already, or has ended.</summary>
    private bool Enqueue(RoomCursor cursor)
    {
        lock (_lock)
        {
            if (cursor.IsDirty || cursor.HasEnded) return false;
            cursor.IsDirty = true;
            _dirty.Enqueue(cursor);
            return true;
        }
    }

    private void Wake()
    {
        if (MustStartPump()) ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: true); // Measured: a sixth more deliveries than behind everybody else.
    }

    /// <summary>True when the caller is to start the pump; else it looks again by itself.</summary>
    private bool MustStartPump()
    {
        // 0 idle, 1 running, 2 running and to look again.
        while (true)
        {
            switch (Interlocked.CompareExchange(ref _pump, 1, 0))
            {
                case 0:
                    return true;
                case 2:
                    return false;
                default:
                    if (Interlocked.CompareExchange(ref _pump, 2, 1) == 1) return false;
                    break; // It has just ended, or was told by another.
            }
        }
    }

    /// <param name="before">What is being sent already.</param>
    /// <param name="of">The room that it is of.</param>
    private async Task PumpAsync(ValueTask before, RoomCursor? of = null)
    {
        try
        {
            await before.ConfigureAwait(false);
            if (of is not null) of.SentAt = Now;
            while (true)
            {
                switch (await SendNextAsync().ConfigureAwait(false))
                {
                    case Sent.Last:
                        if (_socket.State is WebSocketState.Open or WebSocketState.CloseReceived)
                            await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, _closed.Token).ConfigureAwait(false);
                        _drained.TrySetResult();
                        _closed.CancelAfter(2 * Farewell); // A client that never closes its side is not waited for.
                        return;
                    case Sent.Nothing:
                        if (Interlocked.CompareExchange(ref _pump, 0, 1) == 1) return;
                        Interlocked.Exchange(ref _pump, 1);
                        break;
                }
            }
        }
        catch (Exception cause)
        {
            if (IsOfTheConnection(cause) || cause is InvalidOperationException) _log.ConnectionBroke(User, cause.Message);
            else _log.SessionFailed(cause, User);
            lock (_lock)
            {
                _isClosing = true;
                _answers.Clear();
            }
            _socket.Abort(); // Ends the reading loop, which cleans up.
            _drained.TrySetResult();
            await _closed.CancelAsync().ConfigureAwait(false);
        }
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
                    (roomy, _roomy) = (_roomy, null);
                }
            }
            else if (_isClosing)
            {
                return Sent.Last; // Seen in the same moment as the empty queue: a last frame queued between two looks would be lost.
            }
            else if (_dirty.TryDequeue(out cursor))
            {
                cursor.IsDirty = false;
            }
        }
        roomy?.TrySetResult();
        if (answer is not null)
        {
            await SendAsync(answer).ConfigureAwait(false);
            return Sent.Something;
        }
        if (cursor is null) return Sent.Nothing;
        if (await FillFrameAsync(cursor).ConfigureAwait(false))
        {
            try { await SendAsync(_frame.Bytes).ConfigureAwait(false); }
            finally { _frame.Release(); }
            cursor.SentAt = Now;
        }
        TakeTurns(cursor);
        return Sent.Something;
    }

    private ValueTask SendAsync(ReadOnlyMemory<byte> frame)
    {
        var sending = _socket.SendAsync(frame, WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None); // With a token each send takes the socket's slow way.
        return sending.IsCompleted ? sending : UntilSentAsync(sending); // Usually at once, and then no clock is read.
    }

    private async ValueTask UntilSentAsync(ValueTask sending)
    {
        Volatile.Write(ref _sendingSince, Now.Ticks);
        using (_closed.Token.Register(_socket.Abort)) await sending.ConfigureAwait(false);
        Volatile.Write(ref _sendingSince, long.MaxValue);
    }
}
