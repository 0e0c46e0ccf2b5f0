namespace ActorCluster.Feed;

/// <summary>
/// The events that a handler has yet to get, in one lane for each room, and the rules for which is delivered next.
/// Rooms take turns, and a room that waits for a time occupies no worker. It does no IO. Thread-safe.
/// </summary>
/// <param name="concurrency">How many turns may run at once.</param>
internal sealed class FeedBacklog(int concurrency)
{
    /// <summary>While so many rooms wait, the journal is not read further.</summary>
    public const int RoomsMax = 10_000;

    /// <summary>A lane holds this many slots at most. Its further events stay in the journal.</summary>
    public const int LaneSlotsMax = 1_000;

    /// <summary>Once all lanes together hold <see cref="SlotsMax"/>, a lane grows only to this length.</summary>
    public const int LaneSlotsMin = 10;

    public const int SlotsMax = 100_000;

    /// <summary>So that a receiver which is down does not get the retries of thousands of rooms at full speed.</summary>
    private static readonly TimeSpan s_restAfterFailedRetry = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, FeedLane> _lanes = new(StringComparer.Ordinal);
    private readonly Queue<FeedTurn> _ready = new();
    private readonly PriorityQueue<FeedTurn, TimeSpan> _sleeping = new();

    /// <summary>Those with the fewest attempts come first, as they are the most likely to succeed.</summary>
    private readonly PriorityQueue<FeedTurn, int> _dueRetries = new();

    private readonly HashSet<FeedTurn> _running = [];

    /// <summary>Retries get half of the workers, so that events which time out each time leave some to others.</summary>
    private readonly int _retriesMax = Math.Max(1, concurrency / 2);

    /// <summary>Retries and first attempts alternate, so that neither starves the other.</summary>
    private bool _wasRetry;

    private int _runningRetries;
    private TimeSpan _retriesRestUntil;
    private int _slots;

    public bool IsEmpty
    {
        get
        {
            lock (_gate)
                return _lanes.Count == 0;
        }
    }

    /// <summary>Whether too many rooms wait to take more.</summary>
    public bool IsFull
    {
        get
        {
            lock (_gate)
                return _lanes.Count >= RoomsMax;
        }
    }

    /// <summary>Whether reading on may help: it does not while the workers are behind with what was read.</summary>
    public bool WantsMore
    {
        get
        {
            lock (_gate)
                return _lanes.Count < RoomsMax && (_ready.Count == 0 || _slots < FeedReader.RowsMax);
        }
    }

    private int LaneSlots => _slots < SlotsMax ? LaneSlotsMax : LaneSlotsMin;

    /// <summary>The first waiting event of each room, oldest first.</summary>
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
            if (!lane.HasMoreInJournal && lane.Slots.Count < LaneSlots)
                Enqueue(lane, row, dueAt);
            lane.Newest = row.Position;
            if (isNew)
                BeginTurn(lane);
        }
    }

    /// <summary>Adds a room whose events wait from <paramref name="head"/> up to the position <paramref name="readTo"/>.</summary>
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

    /// <summary>What must be read from the journal before a turn may end, so that its lane knows its next event.</summary>
    public FeedRefill? RefillFor(FeedTurn turn)
    {
        lock (_gate)
        {
            return turn.Lane is { Slots.Count: 1, HasMoreInJournal: true } lane && lane.Turn == turn
                ? new FeedRefill(lane, lane.QueuedSeq, lane.Newest, LaneSlots - 1)
                : null;
        }
    }

    /// <param name="refill">What was asked for.</param>
    /// <param name="rows">What was read for it; none if the room has no more.</param>
    /// <param name="dueAt">When an event is due; null if the handler does not want it.</param>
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

    /// <summary>Starts the next turn; null if none is due or no worker is free.</summary>
    public FeedTurn? Take(TimeSpan now)
    {
        lock (_gate)
        {
            if (_running.Count >= concurrency)
                return null;
            Wake(now);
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

    /// <summary>Frees the worker of a turn.</summary>
    /// <param name="turn">It was taken.</param>
    /// <param name="failure">Null if the event is done.</param>
    /// <param name="now">The backlog's time.</param>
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
                _retriesRestUntil = now + s_restAfterFailedRetry;
            var pause = turn.Fail(failure);
            _sleeping.Enqueue(turn, turn.IsUrgent ? now : now + pause);
        }
    }

    /// <summary>Gives up a stuck event. Returns it, or null if it is not stuck.</summary>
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

    /// <summary>Makes a stuck event the next retry, without a pause. False if it is not stuck.</summary>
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

    /// <summary>The positions of about <paramref name="count"/> events that are likely to be delivered next.</summary>
    public List<long> Upcoming(int count)
    {
        lock (_gate)
        {
            var depth = Math.Max(1, count / Math.Max(1, _running.Count + _ready.Count));
            var slots = _running.Concat(_ready).SelectMany(turn => turn.Lane.Slots.Take(depth));
            return [.. slots.Take(count).Select(slot => slot.Position)];
        }
    }

    private void Enqueue(FeedLane lane, FeedRow row, TimeSpan dueAt)
    {
        lane.Slots.Enqueue(new FeedSlot(row.Position, row.Created, dueAt));
        lane.QueuedSeq = row.Seq;
        lane.QueuedTo = row.Position;
        _slots++;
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
        _slots--;
        if (lane.Slots.Count > 0)
            BeginTurn(lane);
        else
            _lanes.Remove(lane.Room);
    }

    private void Wake(TimeSpan now)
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
        _runningRetries < _retriesMax && now >= _retriesRestUntil && _dueRetries.TryDequeue(out var turn, out _)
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

    /// <summary>False if the stuck turn is in no queue, because it runs.</summary>
    private bool Unqueue(FeedTurn turn) =>
        _sleeping.Remove(turn, out _, out _) || _dueRetries.Remove(turn, out _, out _);
}

/// <summary>Asks for the next events of one room.</summary>
/// <param name="Lane">The room's lane.</param>
/// <param name="AfterSeq">They follow this sequence number.</param>
/// <param name="UpTo">The last position that they may have.</param>
/// <param name="Count">How many the lane can take.</param>
internal sealed record FeedRefill(FeedLane Lane, long AfterSeq, long UpTo, int Count);
