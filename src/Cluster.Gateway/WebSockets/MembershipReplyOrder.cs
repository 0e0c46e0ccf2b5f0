namespace ActorCluster.Gateway;

/// <summary>
/// Sends the replies to a connection's creates, joins and leaves of each room in the order of the commands. If the
/// reply to a leave arrived after the reply to a later join, the client would drop a room of which its user is a
/// member.
/// </summary>
/// <remarks>
/// The commands can complete in another order. For example, a client retries a leave and then sends a join. The reply
/// to the retried leave takes longer, so the join completes first.
/// </remarks>
/// <param name="sessionLock">The lock that guards both this object and the state that the replies change.</param>
internal sealed class MembershipReplyOrder(Lock sessionLock)
{
    private readonly Dictionary<string, RoomQueue> _rooms = new(StringComparer.Ordinal);

    public PendingMembershipReply Begin(string room, bool isLeave)
    {
        var pending = new PendingMembershipReply(isLeave);
        lock (sessionLock)
        {
            if (!_rooms.TryGetValue(room, out var queue))
                queue = _rooms[room] = new RoomQueue();
            queue.Waiting.Enqueue(pending);
        }
        return pending;
    }

    /// <summary>Returns the number of pending leaves of a room. The caller must hold the session's lock.</summary>
    public int CountPendingLeaves(string room) =>
        _rooms.TryGetValue(room, out var queue) ? queue.Waiting.Count(s => s.IsLeave) : 0;

    /// <summary>Records a command's outcome, and sends all replies that no longer wait for an earlier one.</summary>
    public void Complete(string room, PendingMembershipReply pending, Action outcome)
    {
        RoomQueue queue;
        lock (sessionLock)
        {
            pending.Send = outcome;
            queue = _rooms[room];
            if (queue.IsSending)
                return;
            queue.IsSending = true;
        }
        while (true)
        {
            PendingMembershipReply? next;
            lock (sessionLock)
            {
                if (!queue.Waiting.TryPeek(out next))
                    _rooms.Remove(room);
                if (next?.Send is null)
                {
                    queue.IsSending = false;
                    return;
                }
            }
            next.Send();

            // Dequeue only after sending. If the room's stream reaches the leave event meanwhile, CountPendingLeaves
            // must still show that this connection requested it, or the client would be told that it left on another
            // connection.
            lock (sessionLock)
                queue.Waiting.Dequeue();
        }
    }

    private sealed class RoomQueue
    {
        public Queue<PendingMembershipReply> Waiting { get; } = [];

        /// <summary>
        /// True while a thread is sending replies. That thread also sends those that become ready meanwhile.
        /// </summary>
        public bool IsSending { get; set; }
    }
}
