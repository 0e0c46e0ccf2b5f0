namespace ActorCluster.SignalR;

/// <summary>
/// A reliable, ordered stream in both directions between two nodes, over frames that may be lost. It does no IO.
/// </summary>
/// <remarks>
/// <para>
/// Not thread-safe. The stream is a sequence of entries, each of which is one encoded <see cref="Notice"/>. If a frame
/// is lost, the receiver reports the gap, and the sender resends everything that is unacknowledged.
/// </para>
/// <para>
/// Each node has a copy of the peer's connections, and uses it to skip the messages for which the peer has no
/// recipient. It may trust that copy only while it holds a lease. Without a lease, it sends the peer every message.
/// </para>
/// <para>
/// Every frame carries a timestamp, the ping, and echoes the last ping received. A node gets a lease once the peer has
/// echoed one of its pings and the node has applied everything that the peer wrote before that echo. The lease lasts
/// for <see cref="Lease"/> from the time of the ping. So when a node changes its own connections, it waits until the
/// peer has acknowledged the change, or until the peer's lease must have expired. Either way, the peer no longer routes
/// by an outdated copy.
/// </para>
/// </remarks>
internal sealed class Link(long self, long peer)
{
    /// <summary>The number of sent but unacknowledged bytes at which the link stops sending data.</summary>
    public const int WindowBytes = 1 << 20;

    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan s_never = TimeSpan.FromDays(-1);

    private readonly Outbox _out = new();
    private readonly Inbox _in = new();
    private readonly Waiters _waiters = new();

    // The last ping that this node has sent, and the highest one that it has received.
    private long _ping;
    private long _peerPing;

    // The value of _ping when this node last began to resend.
    private long _resentAtPing;
    private long _acknowledgedToPeer;
    private bool _hasGap;
    private bool _isFrameDue = true;

    // When the last frame from the peer arrived.
    private TimeSpan _lastFrameAt = s_never;

    // When this node sent the last ping that the peer has echoed.
    private TimeSpan _echoedAt = s_never;
    private TimeSpan _leaseStart = s_never;

    // A lease that is not granted yet. It is granted once the peer's stream has arrived up to the position End, and
    // then counts from the time From.
    private (long End, TimeSpan From)? _pendingLease;

    /// <summary>The number of written bytes that the peer has not acknowledged.</summary>
    public long Backlog => _out.End - _out.Acknowledged;

    /// <summary>Whether written entries are dropped, which lasts until <see cref="Resume"/>.</summary>
    public bool IsSuspended { get; private set; }

    /// <summary>Whether both sides know each other, and the peer's connections have arrived.</summary>
    public bool IsEstablished => _leaseStart != s_never;

    /// <summary>Whether <see cref="TakeFrames"/> may produce a frame.</summary>
    public bool HasFrames => _isFrameDue || _out.Sent < _out.End;

    public bool HasLease(TimeSpan now) => now - _leaseStart < Lease;

    /// <summary>Returns the time since the start of the last completed round trip.</summary>
    public TimeSpan SilentFor(TimeSpan now) => now - _echoedAt;

    public bool IsResponsive(TimeSpan now) => SilentFor(now) < Lease;

    public void Write(ReadOnlySpan<byte> entry)
    {
        if (!IsSuspended)
            _out.Write(entry);
    }

    /// <summary>
    /// Completes when the peer has applied the entry that was just written, or can no longer hold a lease from before
    /// that entry. A suspended link has dropped the entry, so no acknowledgement of the current stream may complete the
    /// wait. In that case the method waits for the position after the stream's end, which only the restarted stream
    /// reaches.
    /// </summary>
    public Task WaitUntilAppliedAsync(TimeSpan now) =>
        now - _lastFrameAt >= Lease
            ? Task.CompletedTask
            : _waiters.Add(IsSuspended ? _out.End + 1 : _out.End, _lastFrameAt + Lease);

    /// <summary>Discards the backlog, and all entries that are written until <see cref="Resume"/>.</summary>
    public void Suspend()
    {
        IsSuspended = true;
        _out.Drop();
    }

    /// <summary>Starts a new stream, from which the peer learns that it has missed entries.</summary>
    public void Resume()
    {
        IsSuspended = false;
        _out.Restart();
        _isFrameDue = true;
    }

    public void Close() => _waiters.Release(long.MaxValue);

    public void Tick(TimeSpan now)
    {
        _isFrameDue = true;
        _waiters.Release(position: -1, now);
    }

    /// <summary>
    /// Processes a frame from the peer. The caller must then apply all entries from <see cref="TryRead"/> before any
    /// other call.
    /// </summary>
    /// <returns>True if the peer has dropped entries and restarted its stream.</returns>
    public bool Receive(Frame frame, TimeSpan now)
    {
        if (frame.Ping <= _peerPing)
            return false; // A later frame has overtaken this one, so it is treated as lost.
        _peerPing = frame.Ping;
        _lastFrameAt = now;
        if (frame.Echo > 0)
            _echoedAt = new TimeSpan(frame.Echo);
        ApplyAcknowledgement(frame);

        var isRestart = frame.Start > _in.Start;
        if (isRestart)
            _in.Restart(frame.Start);
        _in.Accept(frame.Offset, frame.Data.Span);
        var hadGap = _hasGap;
        _hasGap = frame.Offset > _in.Received;
        _isFrameDue |=
            frame.WantsReply || (_hasGap && !hadGap) || _in.Received - _acknowledgedToPeer >= WindowBytes / 4;
        RenewLease(frame, isRestart);
        return isRestart;
    }

    public bool TryRead(out ReadOnlySpan<byte> entry) => _in.TryRead(out entry);

    /// <summary>Adds the frames that are due. They must be sent in this order.</summary>
    public void TakeFrames(TimeSpan now, List<Frame> frames)
    {
        var isPeerAlive = now - _lastFrameAt < Lease;
        while (isPeerAlive && _out.Sent < _out.End && _out.Sent - _out.Acknowledged < WindowBytes)
            frames.Add(NextFrame(now, _out.Sent, _out.TakeUnsent()));
        if (_isFrameDue)
            frames.Add(NextFrame(now, _out.Sent, default));
    }

    private void ApplyAcknowledgement(Frame frame)
    {
        _out.Acknowledge(frame.Received);
        _waiters.Release(frame.Received);
        // If the echoed ping is not later than the last resend, the peer saw this gap before the resent bytes could
        // arrive. Do not resend again.
        if (!frame.HasGap || frame.Echo <= _resentAtPing)
            return;
        _out.Rewind();
        _resentAtPing = _ping;
    }

    /// <summary>
    /// Renews the lease once the peer's stream has arrived up to the end that a frame announced. A busy peer announces
    /// a later end with every frame. If each frame replaced the pending renewal, the received bytes might never catch
    /// up, and the lease would expire. So a later frame replaces a pending renewal only if its own end has already
    /// arrived.
    /// </summary>
    private void RenewLease(Frame frame, bool isRestart)
    {
        if (isRestart)
        {
            _pendingLease = null;
            _leaseStart = s_never;
        }
        if (frame.Echo > 0 && frame.End != Frame.Suspended && (_pendingLease is null || frame.End <= _in.Received))
            _pendingLease = (frame.End, new TimeSpan(frame.Echo));
        if (_pendingLease is not { } pending || pending.End > _in.Received)
            return;
        _leaseStart = pending.From;
        _pendingLease = null;
    }

    private Frame NextFrame(TimeSpan now, long offset, ReadOnlyMemory<byte> data)
    {
        _isFrameDue = false;
        _acknowledgedToPeer = _in.Received;
        _ping = Math.Max(_ping + 1, now.Ticks);
        return new Frame(self, peer)
        {
            Ping = _ping,
            Echo = _peerPing,
            Start = _out.Start,
            Offset = offset,
            End = IsSuspended ? Frame.Suspended : _out.End,
            Received = _in.Received,
            HasGap = _hasGap,
            WantsReply = _echoedAt == s_never || (!data.IsEmpty && !_waiters.IsEmpty),
            Data = data,
        };
    }
}
