namespace ActorCluster.SignalR;

/// <summary>A reliable, ordered stream in both directions between two nodes, over frames that may be lost. It does no IO.</summary>
/// <remarks>
/// <para>Not thread-safe. The receiver reports a gap, and the sender repeats all that is not acknowledged.</para>
/// <para>
/// A node routes by its copy of the peer's connections only under a lease. The lease begins at the time of a ping that the peer has
/// echoed, once all that the peer had written before the echo is applied. Without a lease, the node sends the peer every message. So
/// a node that changes its connections waits for the acknowledgement, or else until the peer's lease must have run out.
/// </para>
/// </remarks>
internal sealed class Link(long self, long peer)
{
    public const int WindowBytes = 1 << 20;

    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan s_never = TimeSpan.FromDays(-1);

    private readonly Outbox _out = new();
    private readonly Inbox _in = new();
    private readonly Waiters _waiters = new();
    private long _ping;
    private long _peerPing;
    private long _rewoundAt;
    private long _reported;
    private bool _hasGap;
    private bool _isFrameDue = true;
    private TimeSpan _heardAt = s_never;
    private TimeSpan _echoedAt = s_never;
    private TimeSpan _leaseFrom = s_never;
    private (long End, TimeSpan From)? _nextLease;

    public long Backlog => _out.End - _out.Acknowledged;

    /// <summary>Entries are dropped until <see cref="Resume"/>.</summary>
    public bool IsSuspended { get; private set; }

    /// <summary>Each side knows of the other, and the peer's connections have arrived.</summary>
    public bool IsEstablished => _leaseFrom != s_never;

    /// <summary>Whether <see cref="TakeFrames"/> may have something.</summary>
    public bool HasFrames => _isFrameDue || _out.Sent < _out.End;

    public bool HasLease(TimeSpan now) => now - _leaseFrom < Lease;

    /// <summary>How long ago the last round trip began.</summary>
    public TimeSpan SilentFor(TimeSpan now) => now - _echoedAt;

    public bool IsResponsive(TimeSpan now) => SilentFor(now) < Lease;

    public void Write(ReadOnlySpan<byte> entry)
    {
        if (!IsSuspended)
            _out.Write(entry);
    }

    /// <summary>Completes when the peer has applied the entry that was just written, or cannot hold a lease from before it.</summary>
    public Task SettledAsync(TimeSpan now) =>
        now - _heardAt >= Lease
            ? Task.CompletedTask
            : _waiters.Add(IsSuspended ? _out.End + 1 : _out.End, _heardAt + Lease);

    public void Suspend()
    {
        IsSuspended = true;
        _out.Drop();
    }

    /// <summary>Begins a new stream, by which the peer learns that it has missed entries.</summary>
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

    /// <summary>The caller must then apply all of <see cref="TryRead"/>, before any other call.</summary>
    /// <returns>True if the peer has dropped entries, and begins its stream again.</returns>
    public bool Receive(Frame frame, TimeSpan now)
    {
        if (frame.Ping <= _peerPing)
            return false; // It was overtaken, which is the same as lost.
        _peerPing = frame.Ping;
        _heardAt = now;
        if (frame.Echo > 0)
            _echoedAt = new TimeSpan(frame.Echo);
        TakeAcknowledgement(frame);

        var isRestart = frame.Start > _in.Start;
        if (isRestart)
            _in.Restart(frame.Start);
        _in.Accept(frame.Offset, frame.Data.Span);
        var hadGap = _hasGap;
        _hasGap = frame.Offset > _in.Received;
        _isFrameDue |= frame.WantsReply || (_hasGap && !hadGap) || _in.Received - _reported >= WindowBytes / 4;
        RenewLease(frame, isRestart);
        return isRestart;
    }

    public bool TryRead(out ReadOnlySpan<byte> entry) => _in.TryRead(out entry);

    /// <summary>Adds the frames that are due. They must be sent in this order.</summary>
    public void TakeFrames(TimeSpan now, List<Frame> frames)
    {
        var isHeard = now - _heardAt < Lease;
        while (isHeard && _out.Sent < _out.End && _out.Sent - _out.Acknowledged < WindowBytes)
            frames.Add(NextFrame(now, _out.Sent, _out.TakeUnsent()));
        if (_isFrameDue)
            frames.Add(NextFrame(now, _out.Sent, default));
    }

    private void TakeAcknowledgement(Frame frame)
    {
        _out.Acknowledge(frame.Received);
        _waiters.Release(frame.Received);
        // A gap that was seen before the last repetition is being repaired already.
        if (!frame.HasGap || frame.Echo <= _rewoundAt)
            return;
        _out.Rewind();
        _rewoundAt = _ping;
    }

    /// <summary>A busy peer has always written more than it has sent, so one offer is kept until the stream gets there.</summary>
    private void RenewLease(Frame frame, bool isRestart)
    {
        if (isRestart)
        {
            _nextLease = null;
            _leaseFrom = s_never;
        }
        if (frame.Echo > 0 && frame.End != Frame.Suspended && (_nextLease is null || frame.End <= _in.Received))
            _nextLease = (frame.End, new TimeSpan(frame.Echo));
        if (_nextLease is not { } offer || offer.End > _in.Received)
            return;
        _leaseFrom = offer.From;
        _nextLease = null;
    }

    private Frame NextFrame(TimeSpan now, long offset, ReadOnlyMemory<byte> data)
    {
        _isFrameDue = false;
        _reported = _in.Received;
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
