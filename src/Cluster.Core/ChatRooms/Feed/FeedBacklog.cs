namespace ActorCluster.Feed;

/// <summary>
/// Holds the events that a feed handler has yet to receive, in one <see cref="FeedLane"/> for each room, and decides
/// which is delivered next. Rooms are served in round-robin order, and a room that waits for a due time occupies no
/// worker. It does no IO. Thread-safe.
/// </summary>
/// <remarks>
/// A <i>slot</i> is a waiting event (<see cref="FeedSlot"/>), and a <i>turn</i> is the delivery of a lane's first event
/// (<see cref="FeedTurn"/>). All times are on a monotonic clock that the caller supplies.
/// </remarks>
/// <param name="concurrency">The number of turns that may run at the same time.</param>
internal sealed class FeedBacklog(int concurrency)
{
    /// <summary>While this many rooms have waiting events, the journal is not read any further.</summary>
    public const int RoomsMax = 10_000;

    /// <summary>The most slots that a lane holds. The room's further events stay in the journal.</summary>
    public const int LaneSlotsMax = 1_000;

    /// <summary>Once all lanes together hold <see cref="SlotsMax"/>, a lane grows only to this length.</summary>
    public const int LaneSlotsMin = 10;

    /// <summary>The total number of slots at which lanes are limited to <see cref="LaneSlotsMin"/>.</summary>
    public const int SlotsMax = 100_000;

    /// <summary>
    /// The pause of all retries after one has failed, so that a receiver that is down does not get the retries of
    /// thousands of rooms at full speed.
    /// </summary>
    private static readonly TimeSpan s_pauseAfterFailedRetry = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, FeedLane> _lanes = new(StringComparer.Ordinal);
    private readonly Queue<FeedTurn> _ready = new();
    private readonly PriorityQueue<FeedTurn, TimeSpan> _sleeping = new();

    /// <summary>
    /// The retries that are due. Those with the fewest attempts come first, because they are the most likely to
    /// succeed.
    /// </summary>
    private readonly PriorityQueue<FeedTurn, int> _dueRetries = new();

    private readonly HashSet<FeedTurn> _running = [];

    /// <summary>
    /// Retries may use at most half of the workers (but at least one), so that events that always time out do not
    /// occupy them all.
    /// </summary>
    private readonly int _maxConcurrentRetries = Math.Max(1, concurrency / 2);

    /// <summary>
    /// Whether the last turn taken was a retry. Retries and first attempts alternate, so that neither starves the
    /// other.
    /// </summary>
    private bool _wasRetry;

    private int _runningRetries;
    private TimeSpan _retriesPausedUntil;
    private int _slotCount;

    public bool IsEmpty
    {
        get
        {
            lock (_gate)
                return _lanes.Count == 0;
        }
    }

    /// <summary>Whether so many rooms are waiting that no more can be added.</summary>
    public bool IsFull
    {
        get
        {
            lock (_gate)
                return _lanes.Count >= RoomsMax;
        }
    }

    /// <summary>
    /// Whether to read more of the journal. It is false while the backlog is full. It is also false while turns are
    /// waiting for a worker and at least <see cref="FeedReader.RowsMax"/> events are already queued.
    /// </summary>
    public bool WantsMore
    {
        get
        {
            lock (_gate)
                return _lanes.Count < RoomsMax && (_ready.Count == 0 || _slotCount < FeedReader.RowsMax);
        }
    }

    private int LaneCapacity => _slotCount < SlotsMax ? LaneSlotsMax : LaneSlotsMin;

    /// <summary>Returns the turn of the first waiting event of each room, the oldest first.</summary>
    public List<FeedTurn> Heads()
    {
        List<FeedTurn> heads;
        lock (_gate)
            heads = [.. _lanes.Values.Select(lane => lane.Turn)];
        heads.Sort((one, other) => one.Slot.Position.CompareTo(other.Slot.Position));
        return heads;
    }

    /// <summary>Adds the next event of the journal.</summary>
    public void Add(FeedRow row, TimeSpan dueAt)
    {
        lock (_gate)
        {
            var isNew = !_lanes.TryGetValue(row.Room!, out var lane);
            lane ??= _lanes[row.Room!] = new FeedLane(row.Room!);
            if (!lane.HasMoreInJournal && lane.Slots.Count < LaneCapacity)
                Enqueue(lane, row, dueAt);
            lane.Newest = row.Position;
            if (isNew)
                BeginTurn(lane);
        }
    }

    /// <summary>
    /// Adds a room that had waiting events when the progress was saved, from <paramref name="head"/> up to the journal
    /// position <paramref name="readTo"/>. Only the first event is queued; the others are read later.
    /// </summary>
    public FeedTurn Resume(FeedRow head, TimeSpan dueAt, long readTo, StuckEvent? stuck)
    {
        lock (_gate)
        {
            var lane = _lanes[head.Room!] = new FeedLane(head.Room!) { Newest = readTo };
            Enqueue(lane, head, dueAt);
            BeginTurn(lane, stuck);
            return lane.Turn;
        }
    }

    /// <summary>
    /// Returns which events must be read from the journal before a turn is attempted, or null if none are needed. They
    /// are needed if the turn's event is the last one in its lane while the journal has more for that room, because a
    /// lane that becomes empty is removed.
    /// </summary>
    public FeedRefill? RefillFor(FeedTurn turn)
    {
        lock (_gate)
        {
            return turn.Lane is { Slots.Count: 1, HasMoreInJournal: true } lane && lane.Turn == turn
                ? new FeedRefill(lane, lane.QueuedSeq, lane.Newest, LaneCapacity - 1)
                : null;
        }
    }

    /// <summary>Adds to a lane the rows that were read for it.</summary>
    /// <param name="refill">The result of <see cref="RefillFor"/>.</param>
    /// <param name="rows">The rows that were read, or none if the room has no more.</param>
    /// <param name="dueAt">Returns when an event is due, or null if the handler does not want it.</param>
    public void Refill(FeedRefill refill, List<FeedRow> rows, Func<FeedRow, TimeSpan?> dueAt)
    {
        var times = rows.ConvertAll(row => dueAt(row));
        var lane = refill.Lane;
        lock (_gate)
        {
            lane.Slots.TrimExcess();
            foreach (var (row, time) in rows.Zip(times))
            {
                if (time is { } due)
                    Enqueue(lane, row, due);
            }
            if (rows.Count > 0)
                lane.QueuedSeq = rows[^1].Seq;
            lane.QueuedTo = rows.Count > 0 ? rows[^1].Position : refill.UpTo;
        }
    }

    /// <summary>Starts the next turn. Returns null if none is due or no worker is free.</summary>
    public FeedTurn? Take(TimeSpan now)
    {
        lock (_gate)
        {
            if (_running.Count >= concurrency)
                return null;
            QueueDueTurns(now);
            var turn = _wasRetry ? NextReady(now) ?? NextRetry(now) : NextRetry(now) ?? NextReady(now);
            if (turn is null)
                return null;
            _wasRetry = turn.Stuck is not null;
            turn.IsUrgent = false;
            _running.Add(turn);
            if (turn.Stuck is not null)
                _runningRetries++;
            return turn;
        }
    }

    /// <summary>
    /// Ends an attempt and frees its worker. The lane advances after a success, and a retry is scheduled after a
    /// failure.
    /// </summary>
    /// <param name="turn">A turn that <see cref="Take"/> returned.</param>
    /// <param name="failure">The failure, or null if the event was handled.</param>
    /// <param name="now">The current time.</param>
    public void Finish(FeedTurn turn, StuckEvent? failure, TimeSpan now)
    {
        lock (_gate)
        {
            _running.Remove(turn);
            if (turn.Stuck is not null)
                _runningRetries--;
            if (turn.Skipped is { Task.IsCompleted: true })
                return;
            if (failure is null)
            {
                Advance(turn.Lane);
                return;
            }

            if (turn.Stuck is not null)
                _retriesPausedUntil = now + s_pauseAfterFailedRetry;
            var pause = turn.Fail(failure);
            _sleeping.Enqueue(turn, turn.IsUrgent ? now : now + pause);
        }
    }

    /// <summary>Skips a stuck event. Returns it, or null if no such event is stuck.</summary>
    public StuckEvent? Skip(Guid id)
    {
        lock (_gate)
        {
            if (FindStuck(id) is not { } turn)
                return null;
            Unqueue(turn);
            turn.Skipped!.SetResult();
            Advance(turn.Lane);
            return turn.Stuck;
        }
    }

    /// <summary>Makes a stuck event the next retry, without a pause. Returns false if no such event is stuck.</summary>
    public bool Retry(Guid id)
    {
        lock (_gate)
        {
            if (FindStuck(id) is not { } turn)
                return false;
            turn.IsUrgent = true;
            if (Unqueue(turn))
                _dueRetries.Enqueue(turn, 0);
            return true;
        }
    }

    /// <summary>
    /// Returns the positions of up to <paramref name="count"/> due events that are likely to be delivered next.
    /// </summary>
    public List<long> Upcoming(int count, TimeSpan now)
    {
        lock (_gate)
        {
            var depth = Math.Max(1, count / Math.Max(1, _running.Count + _ready.Count));
            var slots = _running
                .Concat(_ready)
                .SelectMany(turn => turn.Lane.Slots.Take(depth).TakeWhile(slot => slot.DueAt <= now));
            return [.. slots.Take(count).Select(slot => slot.Position)];
        }
    }

    private void Enqueue(FeedLane lane, FeedRow row, TimeSpan dueAt)
    {
        lane.Slots.Enqueue(new FeedSlot(row.Position, row.Created, dueAt));
        lane.QueuedSeq = row.Seq;
        lane.QueuedTo = row.Position;
        _slotCount++;
    }

    private void BeginTurn(FeedLane lane, StuckEvent? stuck = null)
    {
        lane.Turn = new FeedTurn(lane, lane.Slots.Peek());
        if (stuck is null)
            _ready.Enqueue(lane.Turn);
        else
            _sleeping.Enqueue(lane.Turn, lane.Turn.Fail(stuck));
    }

    private void Advance(FeedLane lane)
    {
        lane.Slots.Dequeue();
        _slotCount--;
        if (lane.Slots.Count > 0)
            BeginTurn(lane);
        else
            _lanes.Remove(lane.Room);
    }

    private void QueueDueTurns(TimeSpan now)
    {
        while (_sleeping.TryPeek(out var turn, out var dueAt) && dueAt <= now)
        {
            _sleeping.Dequeue();
            if (turn.Stuck is null)
                _ready.Enqueue(turn);
            else
                _dueRetries.Enqueue(turn, turn.IsUrgent ? 0 : turn.Stuck.Attempts);
        }
    }

    private FeedTurn? NextRetry(TimeSpan now) =>
        _runningRetries < _maxConcurrentRetries
        && now >= _retriesPausedUntil
        && _dueRetries.TryDequeue(out var turn, out _)
            ? turn
            : null;

    private FeedTurn? NextReady(TimeSpan now)
    {
        while (_ready.TryDequeue(out var turn))
        {
            if (turn.Slot.DueAt <= now)
                return turn;
            _sleeping.Enqueue(turn, turn.Slot.DueAt);
        }
        return null;
    }

    private FeedTurn? FindStuck(Guid id) =>
        _lanes.Values.Select(lane => lane.Turn).FirstOrDefault(turn => turn.Stuck?.Id == id);

    /// <summary>
    /// Removes a stuck turn from its queue. Returns false if it is in no queue because it is running.
    /// </summary>
    private bool Unqueue(FeedTurn turn) =>
        _sleeping.Remove(turn, out _, out _) || _dueRetries.Remove(turn, out _, out _);
}

/// <summary>A request to read the next events of one room from the journal.</summary>
/// <param name="Lane">The room's lane.</param>
/// <param name="AfterSeq">The sequence number after which the events begin.</param>
/// <param name="UpTo">The last journal position that the events may have.</param>
/// <param name="Count">The number of events that the lane has room for.</param>
internal sealed record FeedRefill(FeedLane Lane, long AfterSeq, long UpTo, int Count);
