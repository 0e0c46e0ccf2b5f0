namespace ActorCluster.Client;

/// <summary>
/// The send window of a session. It tracks commands from submission to reply, assigns their ids, keeps their order and
/// retries them. While the window is full or closed, a command waits in a queue and has no id. It then gets an id and
/// moves to <c>_unanswered</c>, which is sorted by id, until its final reply arrives.
/// </summary>
/// <remarks>
/// The window limits how many commands may be unanswered at once. An ordered command
/// (<see cref="PendingCommand.IsOrdered"/>) must take effect after the earlier commands to the same room.
/// </remarks>
internal sealed class CommandWindow(int unansweredMax)
{
    /// <summary>One of this many places is kept for the session's own commands, such as token renewals.</summary>
    private const int PlacesPerReserved = 16;
    private const int GapFillPageSize = 500;
    private const int PingAfterTicks = 5;
    private static readonly byte[] PingBody = ClientFrames.Body(CommandKind.Ping, "", default);

    private readonly List<PendingCommand> _unanswered = [];
    private readonly Dictionary<string, RetryLane> _lanes = new(StringComparer.Ordinal);

    // The session's own commands, such as gap fills. They precede _waiting and are dropped with their connection.
    private readonly Queue<PendingCommand> _priorityQueue = new();
    private Queue<PendingCommand> _waiting = new();
    private bool _isOpen;
    private long _lastId;
    private int _silentTicks;
    private int _serverUnansweredMax = int.MaxValue;

    public int UnansweredCount => _unanswered.Count;

    public bool IsOpen => _isOpen;

    /// <summary>Whether a command without a reply makes the user invisible.</summary>
    public bool MakesInvisible => _unanswered.Concat(_waiting).Any(command => command.MakesInvisible);

    /// <summary>The number of the current connection. Timers of earlier connections are ignored.</summary>
    public int Connection { get; private set; }

    private int Size => Math.Min(unansweredMax, _serverUnansweredMax);

    private HeldEntityCalls Held => field ??= new(_unanswered);

    /// <summary>
    /// Opens the window after a <c>welcome</c> frame: resends the unanswered commands, and then sends the queued ones.
    /// </summary>
    /// <param name="serverMax">The server's limit of unanswered commands, or 0 if it states none.</param>
    /// <param name="effects">Receives the frames to send.</param>
    public void Open(int serverMax, List<ClientEffect> effects)
    {
        _serverUnansweredMax = serverMax > 0 ? serverMax : int.MaxValue;
        _isOpen = true;
        _silentTicks = 0;
        foreach (var command in _unanswered)
            SendNow(command, effects);
        Advance(effects);
    }

    /// <summary>Stops sending new commands until the next <see cref="Open"/>.</summary>
    public void Pause() => _isOpen = false;

    /// <summary>Drops the retry state and the commands that belong to the connection that has ended.</summary>
    public void Close()
    {
        Pause();
        Connection++;
        _lanes.Clear();
        _priorityQueue.Clear();
        _waiting = new Queue<PendingCommand>(Held.TakeAll().Concat(_waiting));
        _unanswered.RemoveAll(c =>
            c.Kind is CommandKind.Fill or CommandKind.Renew or CommandKind.Follow or CommandKind.Unfollow
        );
    }

    /// <summary>Empties the window permanently, and returns the commands that will never get a reply.</summary>
    public IReadOnlyList<PendingCommand> End()
    {
        Close();
        PendingCommand[] unfinished = [.. _unanswered, .. _waiting];
        _unanswered.Clear();
        _waiting.Clear();
        return unfinished;
    }

    /// <summary>
    /// Restarts the command ids after the server has issued a new client id. The server can then no longer recognise a
    /// retry, so the room and entity commands that were already sent fail with an unknown outcome. All other commands
    /// are queued again and get new ids.
    /// </summary>
    public void ResetForNewClientId(List<ClientEffect> effects)
    {
        var unconfirmed = _unanswered
            .Where(c => c.WasSent && (c.IsOrdered || c.Kind == CommandKind.EntityCommand))
            .ToList();
        effects.AddRange(unconfirmed.Select(c => new ClientEffect.Reset(c)));
        _waiting = new Queue<PendingCommand>(_unanswered.Except(unconfirmed).Concat(_waiting));
        _unanswered.Clear();
        _lastId = 0;
    }

    /// <summary>
    /// Returns whether another command can be queued. The queue is unlimited while the client is connected, and
    /// otherwise limited to <paramref name="waitingMax"/>. A full queue first drops the commands whose callers have
    /// stopped waiting.
    /// </summary>
    public bool HasCapacity(int waitingMax)
    {
        if (_isOpen)
            return true;
        if (_waiting.Count >= waitingMax)
            _waiting = new Queue<PendingCommand>(_waiting.Where(c => !c.IsAbandoned));
        return _waiting.Count < waitingMax;
    }

    /// <summary>Sends a command, or queues it until the client is connected and the window is not full.</summary>
    public void Submit(PendingCommand command, List<ClientEffect> effects)
    {
        if (command.Kind == CommandKind.Renew)
            _priorityQueue.Enqueue(command); // A token renewal has priority, and is dropped with its connection.
        else
            _waiting.Enqueue(command);
        Advance(effects);
    }

    /// <summary>
    /// Queues a priority request for a room's items after a sequence number, to fill a gap in its stream.
    /// </summary>
    public PendingCommand EnqueueGapFill(string room, long after) =>
        EnqueuePriority(
            CommandKind.Fill,
            room,
            ClientFrames.Body(CommandKind.Fill, room, new() { After = after, Limit = GapFillPageSize })
        );

    /// <summary>Queues one of the session's own commands ahead of the application's commands.</summary>
    public PendingCommand EnqueuePriority(CommandKind kind, string room, byte[] body)
    {
        var command = new PendingCommand(kind, room, body);
        _priorityQueue.Enqueue(command);
        return command;
    }

    /// <summary>Records that the node has sent a frame, and is therefore alive.</summary>
    public void OnFrameReceived() => _silentTicks = 0;

    /// <summary>Returns the unanswered command with this id, or null if there is none.</summary>
    public PendingCommand? FindUnanswered(long id)
    {
        var low = 0;
        var high = _unanswered.Count - 1;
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

    /// <summary>Removes a command that has its final reply, and resets the rejection count of its room.</summary>
    public void Remove(PendingCommand command)
    {
        _unanswered.Remove(command);
        if (!command.IsOrdered || !_lanes.TryGetValue(command.Room, out var lane))
            return;
        lane.Rejections = 0;
        if (!lane.IsBackingOff)
            _lanes.Remove(command.Room);
    }

    /// <summary>
    /// Schedules a retry after a retryable rejection. An ordered command pauses its room, and is then resent together
    /// with all later commands to that room. An unordered command is retried alone. A <c>follow</c> gives up its place
    /// meanwhile, so that failing streams hold up nothing else.
    /// </summary>
    public void RetryLater(PendingCommand command, int afterMs, List<ClientEffect> effects)
    {
        if (!command.IsOrdered)
        {
            if (command.Kind == CommandKind.Follow && _unanswered.Remove(command))
                command.Id = 0;
            SetTimer(RetryPause.After(++command.Rejections, afterMs), command, effects);
            return;
        }
        if (!_lanes.TryGetValue(command.Room, out var lane))
            _lanes.Add(command.Room, lane = new RetryLane(command.Room));
        if (lane.IsBackingOff)
        {
            lane.ResendFrom = Math.Min(lane.ResendFrom, command.Id);
            return;
        }
        lane.IsBackingOff = true;
        lane.ResendFrom = command.Id;
        SetTimer(RetryPause.After(++lane.Rejections, afterMs), lane, effects);
    }

    public void SetTimer(TimeSpan after, object target, List<ClientEffect> effects) =>
        effects.Add(new ClientEffect.SetTimer(after, new RetryTimer(target, Connection)));

    /// <summary>Resends a room's commands after its backoff.</summary>
    public void Resend(RetryLane lane, List<ClientEffect> effects)
    {
        lane.IsBackingOff = false;
        foreach (var command in _unanswered)
            if (command.IsOrdered && command.Id >= lane.ResendFrom && command.Room == lane.Room)
                SendNow(command, effects);
    }

    /// <summary>
    /// Resends an unordered command after its backoff, if it is still unanswered. An abandoned read of an entity gives
    /// up its place instead.
    /// </summary>
    public void Resend(PendingCommand command, List<ClientEffect> effects)
    {
        if (command.Kind == CommandKind.Follow)
            _priorityQueue.Enqueue(command);
        else if (command is { IsAbandoned: true, Kind: CommandKind.EntityState } && _unanswered.Remove(command))
            Advance(effects);
        else if (_unanswered.Contains(command))
            SendNow(command, effects);
    }

    /// <summary>
    /// Counts one second in which commands are unanswered and the node is silent, and sends a ping after
    /// <see cref="PingAfterTicks"/> such seconds. It counts calls, not elapsed time, so that a pause of this process
    /// does not make the node seem silent while its frames are waiting in the socket.
    /// </summary>
    /// <returns>False if the ping got no reply either, and the connection must be closed.</returns>
    public bool Tick(List<ClientEffect> effects)
    {
        if (_unanswered.Count == 0)
            return true;
        _silentTicks++;
        if (_silentTicks == PingAfterTicks)
            SendPing(effects);
        return _silentTicks < 2 * PingAfterTicks;
    }

    /// <summary>Sends a ping, even if the window is full. The ping is not tracked as a command.</summary>
    public void SendPing(List<ClientEffect> effects) =>
        effects.Add(new ClientEffect.Send(ClientFrames.Command(PingBody, ++_lastId, prev: 0)));

    /// <summary>Returns whether a create or join command for the room is unanswered.</summary>
    public bool IsOpening(string room) => _unanswered.Exists(c => c.OpensRoom && c.Room == room);

    public bool IsLeaving(string room) => _unanswered.Exists(c => c.Kind == CommandKind.Leave && c.Room == room);

    /// <summary>
    /// Moves queued commands into the window until it is full, and sends them. An ordered command to a room that is
    /// backing off is sent later, when the backoff ends.
    /// </summary>
    public void Advance(List<ClientEffect> effects)
    {
        while (_isOpen && _unanswered.Count < Size && TakeNext() is { } command)
        {
            if (command.IsAbandoned)
                continue;
            Held.CountOvertaker(command);
            command.Id = ++_lastId;
            _unanswered.Add(command);
            if (!command.IsOrdered || !_lanes.TryGetValue(command.Room, out var lane) || !lane.IsBackingOff)
                SendNow(command, effects);
        }
    }

    private PendingCommand? TakeNext()
    {
        if (_priorityQueue.TryDequeue(out var own))
            return own;
        if (_unanswered.Count >= Size - (Size / PlacesPerReserved))
            return null;
        if (Held.Take(Size) is { } call)
            return call;
        while (_waiting.TryDequeue(out var next))
            if (!Held.TryHold(next, Size))
                return next;
        return null;
    }

    private void SendNow(PendingCommand command, List<ClientEffect> effects)
    {
        command.WasSent = true;
        effects.Add(
            new ClientEffect.Send(
                ClientFrames.Command(command.Body, command.Id, command.IsOrdered ? FindPreviousId(command) : 0)
            )
        );
    }

    /// <summary>
    /// Returns the id of the previous unanswered, ordered command to the same room, or 0 if there is none.
    /// </summary>
    private long FindPreviousId(PendingCommand command)
    {
        for (var i = _unanswered.Count - 1; i >= 0; i--)
            if (_unanswered[i] is { IsOrdered: true } other && other.Id < command.Id && other.Room == command.Room)
                return other.Id;
        return 0;
    }
}
