using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>The outcome of a command or a timer.</summary>
/// <param name="Result">The reply.</param>
/// <param name="Events">The events that must be committed before the reply is sent.</param>
internal readonly record struct JsonTurn(JsonResult Result, IReadOnlyList<JsonEvent> Events)
{
    /// <summary>
    /// Whether the command is a retry of a committed one. The reply is then valid even if another node has taken the
    /// entity over.
    /// </summary>
    public bool IsRetry { get; init; }

    /// <summary>The exception that the application's code threw, for the log; null for none.</summary>
    public Exception? Cause { get; init; }
}

/// <summary>The memory of one of the application's entities, for the actor, which does not know its types.</summary>
internal interface IJsonMemory : IEntityMemory
{
    /// <summary>When the timer is due, in milliseconds since 1970; 0 if there is none, or it has fired.</summary>
    long TimerDue { get; }

    /// <summary>Decides on a command, and applies its events.</summary>
    JsonTurn Handle(JsonCall call, long nowUnixMs);

    /// <summary>Decides on the timer's command, and applies its events. Call it only if the timer is due.</summary>
    JsonTurn Fire(long nowUnixMs);

    JsonResult Query(bool withState);
}

/// <summary>
/// Holds one entity's state and runs the application's rules on it. A command changes the state only if all its events
/// and the new state can be serialized within their limits.
/// </summary>
internal sealed class JsonMemory<TState, TCommand, TEvent>(EntityKind<TState, TCommand, TEvent> kind, string id)
    : IJsonMemory
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    /// <summary>This many bytes of state count as one entry for <see cref="SnapshotRule"/>.</summary>
    private const int BytesPerEntry = 32;

    /// <summary>
    /// An idempotency key is kept for at least this many events. The number is below the capacity of
    /// <see cref="CommandWindow"/>, so that old keys are trimmed before a full window would evict the longest idle
    /// client.
    /// </summary>
    private const int KeyKeptForEvents = 60_000;

    private const int TrimEveryEvents = 1_024;

    private readonly CommandWindow _window = new();
    private readonly RecentResults _resultsWithoutEvents = new();
    private TState _state = kind.Rules.Initial;

    /// <summary>The serialized state. It is null after a replay, until it is needed.</summary>
    private byte[]? _stateJson = kind.InitialJson;
    private EntityTimer<TCommand>? _timer;

    /// <summary>The due time of the current timer if it has fired; otherwise 0.</summary>
    private long _timerFired;

    /// <summary>
    /// The time of the newest event, in milliseconds since 1970; 0 if no event was applied since the snapshot.
    /// </summary>
    private long _headAt;

    public long Head { get; private set; }

    public int Size => _window.Count + ((_stateJson?.Length ?? 0) / BytesPerEntry);

    public long TimerDue => DueOf(_timer) is var due && due != _timerFired ? due : 0;

    public bool IsEarly(CommandId id, long after) => false;

    public JsonTurn Handle(JsonCall call, long nowUnixMs)
    {
        if (_resultsWithoutEvents.Find(call) is { } first)
            return new JsonTurn(first, []);
        var turn = _window.Find(call.Id, out var executed) switch
        {
            CommandLookupResult.Retry when executed.Fingerprint == call.Fingerprint => new JsonTurn(
                new JsonResult(executed.Seq),
                []
            )
            {
                IsRetry = true,
            },
            CommandLookupResult.Retry => Failed(
                "This idempotency key was used for another command. Give each command a key of its own."
            ),
            CommandLookupResult.TooOld => Failed(CommandWindow.TooOld(call.Id).Text),
            _ => DecideAndApply(call, nowUnixMs),
        };
        if (turn is { Events.Count: 0, IsRetry: false })
            _resultsWithoutEvents.Add(call, turn.Result, nowUnixMs);
        return turn;
    }

    public JsonTurn Fire(long nowUnixMs)
    {
        var turn = DecideAndApply(call: null, nowUnixMs);
        if (turn is { Events.Count: 0, Result.Error: null })
            _timerFired = DueOf(_timer);
        return turn;
    }

    public JsonResult Query(bool withState)
    {
        var result = new JsonResult(Head) { HeadAt = _headAt, TimerDue = TimerDue };
        try
        {
            return withState ? result with { State = _stateJson ??= kind.WriteState(_state).Json } : result;
        }
        catch (InvalidDataException cause)
        {
            return result with { Error = Shortened(cause.Message) };
        }
    }

    public void Replay(object stored, long seq)
    {
        if (stored is not JsonEvent row)
            throw JournalEvent.UnknownRowError(stored);
        if (seq != Head + 1)
            throw new InvalidDataException($"Event {Head + 1} is missing from the journal; the next event is {seq}.");
        var domainEvent = kind.ReadEvent(row.Content);
        try
        {
            _state = Apply(_state, domainEvent);
            _timer = kind.Rules.TimerOf(_state);
        }
        catch (Exception cause)
        {
            throw new InvalidDataException(
                $"The rules failed for the event '{row.Content.Name}': {Shortened(cause.Message)}",
                cause
            );
        }

        _stateJson = null;
        RecordEvent(row);
    }

    public bool TryRestore(object snapshot, long seq)
    {
        if (snapshot is not JsonSnapshot saved || saved.Version != kind.StateVersion)
            return false;
        try
        {
            var state = kind.ReadState(saved.State);
            _timer = kind.Rules.TimerOf(state);
            _state = state;
        }
        catch (Exception)
        {
            return false; // If the rules are the cause, the replay reports the error.
        }

        _stateJson = saved.State;
        _timerFired = saved.TimerFired;
        _window.Restore(saved.Clients);
        Head = seq;
        return true;
    }

    public IReplacingSnapshot? Save(long nowUnixMs)
    {
        _window.Expire(nowUnixMs);
        return Query(withState: true).State is { } state
            ? new JsonSnapshot(kind.StateVersion, state, _timerFired, _window.Save())
            : null;
    }

    private static long DueOf(EntityTimer<TCommand>? timer) =>
        timer is null ? 0 : Math.Max(1, timer.At.ToUnixTimeMilliseconds());

    private static string Shortened(string text) =>
        text.Length <= EntityLimits.ReasonCharactersMax ? text : text[..EntityLimits.ReasonCharactersMax];

    private JsonTurn Failed(string reason) => new(new JsonResult(Head) { Error = Shortened(reason) }, []);

    /// <summary>Decides on a command and applies its events. An exception becomes an error in the result.</summary>
    /// <param name="call">The call; null for the timer's command.</param>
    /// <param name="nowUnixMs">The node's time.</param>
    private JsonTurn DecideAndApply(JsonCall? call, long nowUnixMs)
    {
        try
        {
            var command = call is null
                ? _timer!.Command
                : kind.Commands.Read(call.Command)
                    ?? throw new InvalidDataException(
                        $"The node that hosts the entity does not know the command '{call.Command.Name}'. "
                            + "Retry once all nodes are updated."
                    );
            var context = new CommandContext(id, call?.User, DateTimeOffset.FromUnixTimeMilliseconds(nowUnixMs));
            var decision = kind.Rules.Decide(_state, command, context)
                ?? throw new InvalidDataException("Decide returned null.");
            return decision.Events.Count == 0
                ? new JsonTurn(new JsonResult(Head) { Rejection = decision.Rejection }, [])
                : Accept(decision.Events, call, nowUnixMs);
        }
        catch (Exception cause)
        {
            var reason =
                cause is InvalidDataException
                    ? cause.Message
                    : $"The rules threw {cause.GetType().Name}: {cause.Message}";
            return Failed(reason) with { Cause = cause };
        }
    }

    /// <summary>
    /// Applies the events. It uses deserialized copies of the events and the state, so that a replay or a snapshot
    /// gives the same state.
    /// </summary>
    private JsonTurn Accept(IReadOnlyList<TEvent> events, JsonCall? call, long nowUnixMs)
    {
        if (events.Count > EntityLimits.EventsPerCommandMax)
            throw new InvalidDataException(
                $"The command has {events.Count} events; the limit is {EntityLimits.EventsPerCommandMax}."
            );
        var rows = new JsonEvent[events.Count];
        var state = _state;
        for (var i = 0; i < rows.Length; i++)
        {
            var (written, readBack) = kind.Events.Write(
                events[i] ?? throw new InvalidDataException("Decide returned a null event.")
            );
            state = Apply(state, readBack);
            rows[i] = new JsonEvent(written, nowUnixMs, call?.User);
        }

        (var json, state) = kind.WriteState(state);
        var timer = kind.Rules.TimerOf(state);
        var hasFired = (call is null || _timerFired != 0) && IsCurrent(timer);
        rows[^1] = rows[^1] with
        {
            Command = call?.Id ?? default,
            Fingerprint = call?.Fingerprint ?? 0,
            TimerFired = hasFired ? DueOf(timer) : 0,
        };

        _state = state;
        _stateJson = json;
        _timer = timer;
        foreach (var row in rows)
            RecordEvent(row);
        return new JsonTurn(new JsonResult(Head), rows);
    }

    /// <summary>
    /// Returns whether a timer equals the current one. Different timers may be due at the same time, so their commands
    /// are compared too.
    /// </summary>
    private bool IsCurrent(EntityTimer<TCommand>? timer) =>
        timer is not null && DueOf(timer) == DueOf(_timer) && kind.Commands.AreSame(timer.Command, _timer!.Command);

    private TState Apply(TState state, TEvent domainEvent) =>
        kind.Rules.Apply(state, domainEvent) ?? throw new InvalidDataException("Apply returned null.");

    private void RecordEvent(JsonEvent row)
    {
        Head++;
        _headAt = row.AtUnixMs;
        _timerFired = row.TimerFired;
        if (row.Command != default)
            _window.RecordExecuted(row.Command, Head, count: 0, row.AtUnixMs, row.Fingerprint);
        if (Head % TrimEveryEvents == 0 && _window.Count > KeyKeptForEvents)
            _window.TrimUpTo(Head - KeyKeptForEvents);
    }
}
