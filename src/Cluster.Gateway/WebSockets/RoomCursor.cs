using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>A room subscription of a WebSocket, with the state that is needed to build and order its frames.</summary>
/// <remarks>
/// Only the session's <see cref="SessionWriter"/> may use it, except for members that are guarded by the session's
/// lock.
/// </remarks>
internal sealed class RoomCursor(GatewaySession session, string key, string room, StreamStart start)
    : RoomSubscription(session.Subscriber, key, room, start)
{
    private readonly SessionWriter _writer = session.Writer;
    private volatile bool _isDirty;

    public byte[] FramePrefix { get; } = ServerFrames.ItemsPrefix(room);

    /// <summary>The monotonic time at which a frame of this room was last sent to the client.</summary>
    public TimeSpan SentAt { get; set; }

    /// <summary>
    /// The monotonic time since which the newest joins and leaves have been held back, so that further ones can be
    /// merged into the same digest; null if none is held back.
    /// </summary>
    public TimeSpan? HeldSince { get; set; }

    /// <summary>
    /// True once the stream has passed the end of the user's membership. No items follow unless the user joins again.
    /// Guarded by the session's lock.
    /// </summary>
    public bool HasLeft { get; set; }

    /// <summary>True once the stream has ended. Guarded by the session's lock.</summary>
    public bool HasEnded { get; set; }

    /// <summary>
    /// The leaves that the stream has not reached yet, and the joins that follow them. Guarded by the session's lock.
    /// </summary>
    public Queue<Transition> Transitions { get; } = [];

    /// <summary>
    /// True while the subscription is in the writer's queue. It is set under the session's lock. A thread that reads
    /// true, even without the lock, need not queue the subscription again: the writer has yet to process it, and will
    /// then see that thread's changes.
    /// </summary>
    public bool IsDirty
    {
        get => _isDirty;
        set => _isDirty = value;
    }

    /// <summary>
    /// True if nothing holds back or ends the stream's items, so the writer may use its fast path, which sends a frame
    /// that another session has already encoded. The writer reads this without a lock. That is safe because every
    /// change of this state wakes the writer again.
    /// </summary>
    public bool CanUseFastPath => Fanout is { Drafts.IsEmpty: true } && !HasEnded && !HasLeft && !HasTimedWork;

    /// <summary>
    /// True if a digest or a leave is pending, so the writer must check the stream again even without new items.
    /// </summary>
    public bool HasTimedWork => HeldSince is not null || PendingDigest is not null || Transitions.Count > 0;

    protected override bool WantsReceipts =>
        session.Notifications.WantsReceipts && session.Notifications.ShowsTypingIn(Key);

    public override void RoomChanged(RoomFanout fanout) => _writer.SendNewItems(this, fanout);

    public override void Typing(string user)
    {
        if (ShowsActivityOf(user))
            _writer.Send(ServerFrames.Typing(Room, user));
    }

    protected override void Send(RoomReceipt receipt)
    {
        if (ShowsActivityOf(receipt.User))
            _writer.Send(InboxFrames.Receipt(receipt.User, receipt.Read, Room));
    }

    private bool ShowsActivityOf(string user) =>
        session.Notifications.ShowsTypingIn(Key)
        && user != User
        && session.Subscriptions.FanoutIfMember(this) is not null;

    protected override void Wake() => _writer.MarkDirty(this);

    protected override void OnEnded(Rejection reason) => session.Subscriptions.Revoke(this, reason);

    /// <summary>
    /// A pending leave or join. A leave ends the stream at its sequence number, and a join restarts the stream after
    /// its own. The reply is sent at that point.
    /// </summary>
    /// <param name="IsJoin">True for a join, false for a leave.</param>
    /// <param name="Seq">The sequence number of the join or leave.</param>
    /// <param name="Ok">The encoded reply; null if the membership ended without a request from this connection.</param>
    /// <param name="Since">The monotonic time at which it was queued.</param>
    /// <param name="Access">For a join, the events that the user may read during the new membership.</param>
    internal readonly record struct Transition(
        bool IsJoin,
        long Seq,
        byte[]? Ok,
        TimeSpan Since,
        RoomAccess Access = default
    );
}
