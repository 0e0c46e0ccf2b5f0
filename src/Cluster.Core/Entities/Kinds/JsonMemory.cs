using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>What an entity made of a command or a timer.</summary>
/// <param name="Result">The reply.</param>
/// <param name="Events">To be committed before the reply is sent.</param>
internal readonly record struct JsonTurn(JsonResult Result, IReadOnlyList<JsonEvent> Events)
{
    /// <summary>It is a retry of a committed command, so the reply holds whatever another owner may have written.</summary>
    public bool IsRetry { get; init; }

    /// <summary>What the application's code has thrown, for the log.</summary>
    public Exception? Cause { get; init; }
}

/// <summary>The memory of one of the application's entities, for the actor, which does not know its types.</summary>
internal interface IJsonMemory : IEntityMemory
{
    /// <summary>When the timer is due, in milliseconds since 1970; 0 if there is none, or it has fired.</summary>
    long TimerDue { get; }

    /// <summary>Decides on a command, and applies its events.</summary>
    JsonTurn Take(JsonCall call, long nowUnixMs);

    /// <summary>The same for the timer's command. Call it only if the timer is due.</summary>
    JsonTurn Fire(long nowUnixMs);

    JsonResult Query(bool withState);
}

/// <summary>
/// Runs the application's rules for one entity. A command changes it only if all its events and the new state can be stored.
/// </summary>
internal sealed class JsonMemory<TState, TCommand, TEvent>(EntityKind<TState, TCommand, TEvent> kind, string id)
    : IJsonMemory
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    /// <summary>So many bytes of state count as one entry for <see cref="SnapshotRule"/>.</summary>
    private const int BytesPerEntry = 32;

    /// <summary>
    /// An idempotency key stays for so many events. It is less than the window holds, which would drop the longest idle key.
    /// </summary>
    private const int KeyKeptForEvents = 60_000;

    private const int TrimEveryEvents = 1_024;

    private readonly CommandWindow _window = new();
    private readonly RecentResults _withoutEvents = new();
    private TState _state = kind.Rules.Initial;

    /// <summary>Null after a replay, until it is needed.</summary>
    private byte[]? _stateJson = kind.InitialJson;
    private EntityTimer<TCommand>? _timer;
    private long _timerFired;
    private long _headAt;

    public long Head { get; private set; }

    public int Size => _window.Count + ((_stateJson?.Length ?? 0) / BytesPerEntry);

    public long TimerDue => DueOf(_timer) is var due && due != _timerFired ? due : 0;

    public bool IsEarly(CommandId id, long after) => false;

    public JsonTurn Take(JsonCall call, long nowUnixMs)
    {
        if (_withoutEvents.Find(call) is { } first)
            return new JsonTurn(first, []);
        var turn = _window.Find(call.Id, out var executed) switch
        {
            CommandKnowledge.Retry when executed.Mark == call.Fingerprint => new JsonTurn(
                new JsonResult(executed.Seq),
                []
            )
            {
                IsRetry = true,
            },
            CommandKnowledge.Retry => Failed(
                "This idempotency key was used for another command. Give each command a key of its own."
            ),
            CommandKnowledge.TooOld => Failed(CommandWindow.TooOld(call.Id).Text),
            _ => Try(call, nowUnixMs),
        };
        if (turn is { Events.Count: 0, IsRetry: false })
            _withoutEvents.Add(call, turn.Result, nowUnixMs);
        return turn;
    }

    public JsonTurn Fire(long nowUnixMs)
    {
        var turn = Try(call: null, nowUnixMs);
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
            throw JournalEvent.Unknown(stored);
        if (seq != Head + 1)
            throw new InvalidDataException($"Event {Head + 1} is missing, {seq} follows.");
        var happened = kind.ReadEvent(row.Content);
        try
        {
            _state = Apply(_state, happened);
            _timer = kind.Rules.TimerOf(_state);
        }
        catch (Exception cause)
        {
            throw new InvalidDataException(
                $"The rules have failed for the event '{row.Content.Name}': {Shortened(cause.Message)}",
                cause
            );
        }

        _stateJson = null;
        Note(row);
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
            return false; // If the rules are at fault, the replay says so.
        }

        _stateJson = saved.State;
        _timerFired = saved.TimerFired;
        _window.Restore(saved.Clients);
        Head = seq;
        return true;
    }

    public IReplacesOlder? Save(long nowUnixMs)
    {
        _window.Expire(nowUnixMs);
        return Query(withState: true).State is { } state
            ? new JsonSnapshot(kind.StateVersion, state, _timerFired, _window.Save())
            : null;
    }

    private static long DueOf(EntityTimer<TCommand>? timer) =>
        timer is null ? 0 : Math.Max(1, timer.At.ToUnixTimeMilliseconds());

    private static string Shortened(string text) =>
        text.Length <= EntityLimits.TextCharacters ? text : text[..EntityLimits.TextCharacters];

    private JsonTurn Failed(string why) => new(new JsonResult(Head) { Error = Shortened(why) }, []);

    /// <param name="call">Null for the timer.</param>
    /// <param name="nowUnixMs">The node's time.</param>
    private JsonTurn Try(JsonCall? call, long nowUnixMs)
    {
        try
        {
            var command = call is null
                ? _timer!.Command
                : kind.Commands.Read(call.Command)
                    ?? throw new InvalidDataException(
                        $"The node that hosts it knows no command '{call.Command.Name}'. It works once all nodes are updated."
                    );
            var context = new CommandContext(id, call?.User, DateTimeOffset.FromUnixTimeMilliseconds(nowUnixMs));
            var decision = kind.Rules.Decide(_state, command, context)
                ?? throw new InvalidDataException("Decide has returned null.");
            return decision.Events.Count == 0
                ? new JsonTurn(new JsonResult(Head) { Rejection = decision.Rejection }, [])
                : Accept(decision.Events, call, nowUnixMs);
        }
        catch (Exception cause)
        {
            var why =
                cause is InvalidDataException
                    ? cause.Message
                    : $"The rules have thrown {cause.GetType().Name}: {cause.Message}";
            return Failed(why) with { Cause = cause };
        }
    }

    /// <summary>Takes the events and the state as they read back, so that a replay or a snapshot gives the same state.</summary>
    private JsonTurn Accept(IReadOnlyList<TEvent> events, JsonCall? call, long nowUnixMs)
    {
        if (events.Count > EntityLimits.EventsPerCommand)
            throw new InvalidDataException(
                $"The command has {events.Count} events; the limit is {EntityLimits.EventsPerCommand}."
            );
        var rows = new JsonEvent[events.Count];
        var state = _state;
        for (var i = 0; i < rows.Length; i++)
        {
            var (written, readBack) = kind.Events.Write(
                events[i] ?? throw new InvalidDataException("Decide has returned a null event.")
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
            Note(row);
        return new JsonTurn(new JsonResult(Head), rows);
    }

    /// <summary>Several things may be due at the same time, so the command counts too.</summary>
    private bool IsCurrent(EntityTimer<TCommand>? timer) =>
        timer is not null && DueOf(timer) == DueOf(_timer) && kind.Commands.AreSame(timer.Command, _timer!.Command);

    private TState Apply(TState state, TEvent happened) =>
        kind.Rules.Apply(state, happened) ?? throw new InvalidDataException("Apply has returned null.");

    private void Note(JsonEvent row)
    {
        Head++;
        _headAt = row.AtUnixMs;
        _timerFired = row.TimerFired;
        if (row.Command != default)
            _window.NoteExecuted(row.Command, Head, count: 0, row.AtUnixMs, row.Fingerprint);
        if (Head % TrimEveryEvents == 0 && _window.Count > KeyKeptForEvents)
            _window.TrimUpTo(Head - KeyKeptForEvents);
    }
}
