namespace ActorCluster.Gateway;

/// <summary>Tells a client of its creates, joins and leaves of a room in the order in which it sent them, or it would forget a room that it is in.</summary>
/// <remarks>
/// They may be known in another order: 1. a leave is sent again, and a join behind it. 2. The leave is a repeat, whose answer takes longer.
/// 3. The join is answered meanwhile.
/// </remarks>
/// <param name="sessionLock">Guards this as well as what outcomes change.</param>
internal sealed class StayOrder(Lock sessionLock)
{
    private readonly Dictionary<string, OfRoom> _rooms = new(StringComparer.Ordinal);

    public Stay Begin(string room, bool isLeave)
    {
        var stay = new Stay(isLeave);
        lock (sessionLock)
        {
            if (!_rooms.TryGetValue(room, out var stays))
                stays = _rooms[room] = new OfRoom();
            stays.Waiting.Enqueue(stay);
        }
        return stay;
    }

    /// <summary>How many leaves of a room this connection waits for. Under the lock.</summary>
    public int LeavesUnderWay(string room) =>
        _rooms.TryGetValue(room, out var stays) ? stays.Waiting.Count(s => s.IsLeave) : 0;

    /// <summary>Takes an outcome, and tells what has its turn.</summary>
    public void Settle(string room, Stay stay, Action outcome)
    {
        OfRoom stays;
        lock (sessionLock)
        {
            stay.Outcome = outcome;
            stays = _rooms[room];
            if (stays.IsBeingTold)
                return;
            stays.IsBeingTold = true;
        }
        while (true)
        {
            Stay? next;
            lock (sessionLock)
            {
                if (!stays.Waiting.TryPeek(out next))
                    _rooms.Remove(room);
                if (next?.Outcome is null)
                {
                    stays.IsBeingTold = false;
                    return;
                }
            }
            next.Outcome();
            lock (sessionLock)
                stays.Waiting.Dequeue(); // Not before: until then a leave that the stream shows is known to be this connection's own.
        }
    }

    private sealed class OfRoom
    {
        public Queue<Stay> Waiting { get; } = [];

        /// <summary>A thread is telling outcomes; it goes on to those that come meanwhile.</summary>
        public bool IsBeingTold { get; set; }
    }
}
