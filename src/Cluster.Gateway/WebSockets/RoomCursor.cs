using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A subscription of a WebSocket, with what its frames need.</summary>
/// <remarks>Owned by the session's writer, but for the members that say otherwise.</remarks>
internal sealed class RoomCursor(GatewaySession session, string key, string room, StreamStart start)
    : RoomSubscription(session.Subscriber, key, room, start)
{
    private readonly SessionWriter _writer = session.Writer;
    private volatile bool _isDirty;

    public byte[] Prefix { get; } = ServerFrames.ItemsPrefix(room);

    /// <summary>When the client last took something of the room.</summary>
    public TimeSpan SentAt { get; set; }

    /// <summary>Since when a trailing run of joins and leaves is kept back for a digest; null for none.</summary>
    public TimeSpan? HeldSince { get; set; }

    /// <summary>The user's own leave was sent: nothing follows it unless a join does. Under the session's lock.</summary>
    public bool HasLeft { get; set; }

    /// <summary>The stream has ended. Under the session's lock.</summary>
    public bool HasEnded { get; set; }

    /// <summary>Leaves that wait until the stream has reached them, and the joins behind them. Under the session's lock.</summary>
    public Queue<Turn> Turns { get; } = [];

    /// <summary>
    /// It is in the writer's queue. Set under the session's lock; a thread that reads true without the lock knows that the writer
    /// has yet to look at whatever was there before.
    /// </summary>
    public bool IsDirty
    {
        get => _isDirty;
        set => _isDirty = value;
    }

    /// <summary>Nothing keeps its items back or ends them. Each change of that wakes the writer, which so needs no lock.</summary>
    public bool IsPlain => Relay is { Drafts.IsEmpty: true } && !HasEnded && !HasLeft && !WaitsForTime;

    public bool WaitsForTime => HeldSince is not null || Held is not null || Turns.Count > 0;

    public override void RoomChanged(RoomRelay relay) => _writer.LookAt(this, relay);

    public override void Typing(string user)
    {
        if (!session.Notifications.ShowsTypingIn(Key) || user == User)
            return;
        if (session.Subscriptions.RelayOfMember(this) is not null)
            _writer.Send(ServerFrames.Typing(Room, user));
    }

    protected override void Wake() => _writer.MarkDirty(this);

    protected override void OnEnded(Rejection reason) => session.Subscriptions.Revoke(this, reason);

    /// <summary>A leave ends the stream at its sequence number, and a join begins it again after its own. Either is answered then.</summary>
    /// <param name="IsJoin">Else it is a leave.</param>
    /// <param name="Seq">Of either.</param>
    /// <param name="Ok">The answer; null for the end of a membership that this connection did not ask for.</param>
    /// <param name="Since">When it began to wait.</param>
    /// <param name="Access">With a join: of the new membership.</param>
    internal readonly record struct Turn(
        bool IsJoin,
        long Seq,
        byte[]? Ok,
        TimeSpan Since,
        RoomAccess Access = default
    );
}
