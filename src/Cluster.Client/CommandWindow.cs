namespace ActorCluster.Client;

/// <summary>
/// A session's commands from their submission to their answer: ids, order, repeats. They live in two places: <c>_waiting</c>, without an
/// id, and <c>_unanswered</c>, in the order of their ids.
/// </summary>
internal sealed class CommandWindow(int unansweredMax)
{
    private const int FillLimit = 500;
    private const int PingAfterTicks = 5;
    private static readonly byte[] Ping = ClientFrames.Body(CommandKind.Ping, "", default);

    private readonly List<PendingCommand> _unanswered = [];
    private readonly Dictionary<string, RetryLane> _lanes = new(StringComparer.Ordinal);
    private readonly Queue<PendingCommand> _fills = new();
    private Queue<PendingCommand> _waiting = new();
    private bool _isOpen;
    private long _lastId;
    private int _quietTicks;
    private int _serverMax = int.MaxValue;

    public int UnansweredCount => _unanswered.Count;

    public bool IsOpen => _isOpen;

    /// <summary>Grows with each connection; timers of former ones are ignored.</summary>
    public int Connection { get; private set; }

    /// <summary>Welcomed: what is unanswered goes out again, then what waits.</summary>
    /// <param name="serverMax">How many may be unanswered; 0 if the server does not say.</param>
    /// <param name="effects">What is to be done.</param>
    public void Open(int serverMax, List<ClientEffect> effects)
    {
        _serverMax = serverMax > 0 ? serverMax : int.MaxValue;
        (_isOpen, _quietTicks) = (true, 0);
        foreach (var command in _unanswered)
            SendNow(command, effects);
        Advance(effects);
    }

    /// <summary>Nothing goes out until the next welcome.</summary>
    public void Pause() => _isOpen = false;

    /// <summary>The connection is over.</summary>
    public void Close()
    {
        Pause();
        Connection++;
        _lanes.Clear();
        _fills.Clear();
        _unanswered.RemoveAll(c =>
            c.Kind is CommandKind.Fill or CommandKind.Renew or CommandKind.Follow or CommandKind.Unfollow
        );
    }

    /// <summary>Ends everything; returns the commands that will never be answered.</summary>
    public IReadOnlyList<PendingCommand> End()
    {
        Close();
        PendingCommand[] left = [.. _unanswered, .. _waiting];
        _unanswered.Clear();
        _waiting.Clear();
        return left;
    }

    /// <summary>A new client id: what may have reached a server ends; reads and what never went out take new ids.</summary>
    public void StartAnew(List<ClientEffect> effects)
    {
        var lost = _unanswered.Where(c => c.Sent && (c.IsOrdered || c.Kind == CommandKind.EntityCommand)).ToList();
        effects.AddRange(lost.Select(c => new ClientEffect.Reset(c)));
        _waiting = new Queue<PendingCommand>(_unanswered.Except(lost).Concat(_waiting));
        _unanswered.Clear();
        _lastId = 0;
    }

    /// <summary>Whether one more command may wait: any number while answers come, so many while there is no connection. Those whose callers have stopped waiting make place.</summary>
    public bool HasPlace(int waitingMax)
    {
        if (_isOpen)
            return true;
        if (_waiting.Count >= waitingMax)
            _waiting = new Queue<PendingCommand>(_waiting.Where(c => !c.Abandoned));
        return _waiting.Count < waitingMax;
    }

    /// <summary>A command goes out now, or waits for a welcome or for its place among the unanswered.</summary>
    public void Submit(PendingCommand command, List<ClientEffect> effects)
    {
        if (command.Kind == CommandKind.Renew)
            _fills.Enqueue(command); // Like a fill, it goes first and ends with its connection.
        else
            _waiting.Enqueue(command);
        Advance(effects);
    }

    /// <summary>Asks for what follows in a room, before all that waits.</summary>
    public PendingCommand Fill(string room, long after) =>
        First(
            CommandKind.Fill,
            room,
            ClientFrames.Body(CommandKind.Fill, room, new() { After = after, Limit = FillLimit })
        );

    /// <summary>Queues one of the session's own commands before all that waits.</summary>
    public PendingCommand First(CommandKind kind, string room, byte[] body)
    {
        var command = new PendingCommand(kind, room, body);
        _fills.Enqueue(command);
        return command;
    }

    /// <summary>The node lives: it has sent something.</summary>
    public void Heard() => _quietTicks = 0;

    /// <summary>The command of that id, if it is still unanswered.</summary>
    public PendingCommand? Answered(long id)
    {
        var (low, high) = (0, _unanswered.Count - 1);
        while (low <= high)
        {
            var middle = (low + high) / 2;
            if (_unanswered[middle].Id == id)
                return _unanswered[middle];
            if (_unanswered[middle].Id < id)
                low = middle + 1;
            else
                high = middle - 1;
        }
        return null;
    }

    /// <summary>A command has its final answer, which ends the wait of those behind it as well.</summary>
    public void Settle(PendingCommand command)
    {
        _unanswered.Remove(command);
        if (!command.IsOrdered || !_lanes.TryGetValue(command.Room, out var lane))
            return;
        lane.Refusals = 0;
        if (!lane.Waiting)
            _lanes.Remove(command.Room);
    }

    /// <summary>Refused for the moment: nothing is sent to the room until the pause is over, then this and all later ones. A read is retried alone.</summary>
    public void RetryLater(PendingCommand command, int afterMs, List<ClientEffect> effects)
    {
        if (!command.IsOrdered)
        {
            SetTimer(RetryPause.After(++command.Refusals, afterMs), command, effects);
            return;
        }
        if (!_lanes.TryGetValue(command.Room, out var lane))
            _lanes.Add(command.Room, lane = new RetryLane(command.Room));
        if (lane.Waiting)
        {
            lane.ResendFrom = Math.Min(lane.ResendFrom, command.Id);
            return;
        }
        (lane.Waiting, lane.ResendFrom) = (true, command.Id);
        SetTimer(RetryPause.After(++lane.Refusals, afterMs), lane, effects);
    }

    public void SetTimer(TimeSpan after, object target, List<ClientEffect> effects) =>
        effects.Add(new ClientEffect.SetTimer(after, new RetryTimer(target, Connection)));

    public void Due(RetryLane lane, List<ClientEffect> effects)
    {
        lane.Waiting = false;
        foreach (var command in _unanswered)
            if (command.IsOrdered && command.Id >= lane.ResendFrom && command.Room == lane.Room)
                SendNow(command, effects);
    }

    public void Due(PendingCommand read, List<ClientEffect> effects)
    {
        if (_unanswered.Contains(read))
            SendNow(read, effects);
    }

    /// <summary>
    /// Once a second. False when the connection is to be given up: commands had no answer for so long, and then a ping had none. Calls are
    /// counted, not time: after a process stood still, what arrived meanwhile is read before the next ones.
    /// </summary>
    public bool Tick(List<ClientEffect> effects)
    {
        if (_unanswered.Count == 0)
            return true;
        _quietTicks++;
        if (_quietTicks == PingAfterTicks)
            SendPing(effects);
        return _quietTicks < 2 * PingAfterTicks;
    }

    /// <summary>Sends a ping whose reply nobody awaits, also where the window is full.</summary>
    public void SendPing(List<ClientEffect> effects) =>
        effects.Add(new ClientEffect.Send(ClientFrames.Command(Ping, ++_lastId, prev: 0)));

    public bool IsOpening(string room) => _unanswered.Exists(c => c.OpensRoom && c.Room == room);

    public bool IsLeaving(string room) => _unanswered.Exists(c => c.Kind == CommandKind.Leave && c.Room == room);

    /// <summary>Moves commands into the window of unanswered ones while there is a place, and sends them.</summary>
    public void Advance(List<ClientEffect> effects)
    {
        while (
            _isOpen
            && _unanswered.Count < Math.Min(unansweredMax, _serverMax)
            && (_fills.TryDequeue(out var command) || _waiting.TryDequeue(out command))
        )
        {
            if (command.Abandoned)
                continue;
            command.Id = ++_lastId;
            _unanswered.Add(command);
            if (!command.IsOrdered || !_lanes.TryGetValue(command.Room, out var lane) || !lane.Waiting)
                SendNow(command, effects);
        }
    }

    private void SendNow(PendingCommand command, List<ClientEffect> effects)
    {
        command.Sent = true;
        effects.Add(
            new ClientEffect.Send(
                ClientFrames.Command(command.Body, command.Id, command.IsOrdered ? PrevOf(command) : 0)
            )
        );
    }

    /// <summary>The newest id before this one that is unanswered and acts on the same room; 0 if there is none.</summary>
    private long PrevOf(PendingCommand command)
    {
        for (var i = _unanswered.Count - 1; i >= 0; i--)
            if (_unanswered[i] is { IsOrdered: true } other && other.Id < command.Id && other.Room == command.Room)
                return other.Id;
        return 0;
    }
}
