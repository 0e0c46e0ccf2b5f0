using ActorCluster.Persistence;

namespace ActorCluster.Entities;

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

    private const int CopiedBytesPerStep = 1_024;

    private readonly KnownCommands _known = new(kind.Commands);
    private readonly HeldState<TState> _state = new(kind.States, kind.Initial.New());
    private readonly HeldTimer<TCommand> _timer = new(kind.Commands);
    private ChainClock? _chains;
    private bool _isDeleted;

    /// <summary>The keys that were last written; null if none were since the entity was loaded.</summary>
    private IReadOnlyList<string>? _keys;

    /// <summary>
    /// The time of the newest event, in milliseconds since 1970; 0 if no event was applied since the snapshot.
    /// </summary>
    private long _headAt;

    public long Head { get; private set; }

    /// <remarks>
    /// A replay that copies the state costs as much for each event as a snapshot does, so it is kept short.
    /// </remarks>
    public int Size =>
        kind.States.NeedsCopy(_state.Value)
            ? _known.Window.Count / (1 + (_state.Bytes / CopiedBytesPerStep))
            : _known.Window.Count + (_state.Bytes / BytesPerEntry);

    public long TimerDue => _timer.Due;

    public bool IsEarly(CommandId id, long after) => false;

    public JsonTurn Handle(JsonCall call, long nowUnixMs)
    {
        if (_isDeleted)
            return new JsonTurn(new JsonResult(Head) { IsDeleted = true, Rejection = JsonResult.Deleted }, []);
        if (_known.Find(call, Head) is { } known)
            return known;
        var turn = TryDecide(call, nowUnixMs);
        _known.RecordDecision(call, turn, nowUnixMs);
        return turn;
    }

    public JsonTurn Fire(long nowUnixMs)
    {
        var turn = TryDecide(call: null, nowUnixMs);
        if (turn is { Events.Count: 0, Result.Error: null })
            _timer.RecordFiringWithoutEvent();
        return turn;
    }

    public JsonResult Query(bool withState)
    {
        var result = new JsonResult(Head)
        {
            HeadAt = _headAt,
            TimerDue = TimerDue,
            IsDeleted = _isDeleted,
        };
        try
        {
            return withState ? result with { State = _state.ToJson() } : result;
        }
        catch (InvalidDataException cause)
        {
            return result with { Error = EntityLimits.Shortened(cause.Message) };
        }
    }

    public IReadOnlyList<string> Keys() => _isDeleted || Head == 0 ? [] : kind.KeysOf(StateForRules());

    public void Replay(object stored, long seq)
    {
        if (stored is not JsonEvent row)
            throw JournalEvent.UnknownRowError(stored);
        if (row.Content.IsDeletion)
        {
            RecordDeletion(row, seq);
            return;
        }

        if (seq != Head + 1)
            throw JsonRow.GapError(Head, seq);
        var domainEvent = kind.ReadForReplay(row.Content, (id, seq));
        try
        {
            _state.Replay(state => kind.Apply(state, domainEvent), row.CopiesState);
        }
        catch (Exception cause)
        {
            throw new InvalidDataException(
                $"The rules failed for the event '{row.Content.Name}': {EntityLimits.Shortened(cause.Message)}",
                cause
            );
        }

        RecordEvent(row);
    }

    /// <remarks>Only the last state has a timer. The rules need not expect one from the middle of a command.</remarks>
    public void EndReplay()
    {
        if (_state.FindLoss() is { } loss)
            kind.ReportLoss(id, loss);
        if (_state.Bytes > EntityLimits.StateBytesMax)
            kind.Changes.ReportSize(id, _state.Bytes);
        if (Head > 0 && !_isDeleted)
            _timer.Value = kind.TimerOf(_state.Value);
        _timer.ResetIfChanged();
    }

    public void SkipTo(long seq) => Head = seq;

    public bool TryRestore(object snapshot, long seq)
    {
        if (snapshot is not JsonSnapshot saved || !kind.AcceptsSnapshot(saved.Version))
            return false;
        try
        {
            var state = kind.States.ReadSaved(saved.State);
            _timer.Value = kind.TimerOf(state);
            _state.Set(state, saved.State);
        }
        catch (Exception)
        {
            return false; // If the rules are the cause, the replay reports the error.
        }

        _timer.Record(saved.TimerFired, saved.TimerRejected);
        _known.Window.Restore(saved.Clients);
        Head = seq;
        return true;
    }

    public IReplacingSnapshot? Save(long nowUnixMs)
    {
        _known.Window.Expire(nowUnixMs);
        return !_isDeleted && _state.FindLoss() is null && Query(withState: true).State is { } state
            ? new JsonSnapshot(kind.StateVersion, state, _timer.Fired, _known.Window.Save())
            {
                TimerRejected = _timer.Rejected,
            }
            : null;
    }

    /// <summary>The state after an erasure's command is discarded, so no limit applies to it.</summary>
    private static bool KeepsState(JsonCall? call) => call is not { Command.IsDeletion: true };

    private TState StateForRules() => Head == 0 ? kind.Initial.New() : _state.ForRules();

    /// <summary>Decides on a command and applies its events. An exception becomes an error in the result.</summary>
    /// <param name="call">The call; null for the timer's command.</param>
    /// <param name="nowUnixMs">The node's time.</param>
    private JsonTurn TryDecide(JsonCall? call, long nowUnixMs)
    {
        try
        {
            // The timer is derived anew, because Decide could change the held command, by which it counts as fired.
            if (call is null)
                return Decide((kind.TimerOf(_state.Value) ?? _timer.Value!).Command, call, nowUnixMs);
            if (call.Command.IsDeletion)
                return Delete(call, nowUnixMs);
            var command = kind.Commands.Read(call.Command)
                ?? throw new InvalidDataException(
                    $"The node that hosts the entity does not know the command '{call.Command.Name}'. "
                        + JsonResult.AwaitsUpdate
                );
            kind.Commands.RequireUnchanged(call.Command, command);
            return Decide(command, call, nowUnixMs);
        }
        catch (Exception cause)
        {
            var reason =
                cause is InvalidDataException
                    ? cause.Message
                    : $"The rules threw {cause.GetType().Name}: {cause.Message}";
            return JsonTurn.Failed(Head, reason) with { Cause = cause };
        }
    }

    private JsonTurn Decide(TCommand command, JsonCall? call, long nowUnixMs)
    {
        var context = new CommandContext(id, call?.User, DateTimeOffset.FromUnixTimeMilliseconds(nowUnixMs));
        var decision = (
            Head == 0 ? DecideFirst(command, context) : kind.Rules.Decide(StateForRules(), command, context)
        ) ?? throw new InvalidDataException("Decide returned null.");
        return decision.Events.Count == 0
            ? new JsonTurn(new JsonResult(Head) { Rejection = decision.Rejection }, [])
            : Accept(
                Transition<TState>.Of(kind, StateForRules(), decision.Events, context, KeepsState(call)),
                call,
                nowUnixMs
            );
    }

    private Decision<TEvent> DecideFirst(TCommand command, CommandContext context) =>
        kind.Initial.Lend(state => kind.Rules.Decide(state, command, context));

    private JsonTurn Accept(Transition<TState> next, JsonCall? call, long nowUnixMs)
    {
        var timer = KeepsState(call) ? kind.TimerOf(next.State) : null;
        var keys = kind.HasKeys && KeepsState(call) ? kind.KeysOf(next.State) : null;
        var owners = next.Effects.Count > 0 || call?.Claim is { WantsOutcome: true } ? OwnersUpTo(next.State) : null;
        var trace = call?.Trace is { Length: > 0 } parent ? parent : null;
        var effects =
            owners is null && trace is null
                ? next.Effects
                :
                [
                    .. next.Effects.Select(effect =>
                        effect with
                        {
                            Body = effect.Body with { Owners = owners, Trace = trace },
                        }
                    ),
                ];
        var rows = Array.ConvertAll(next.Events, written => new JsonEvent(written, nowUnixMs, call?.User));
        rows[^1] = _known.Mark(rows[^1], call);
        if (!next.IsExact)
            rows[^1] = rows[^1] with { CopiesState = true };
        rows[^1] = _timer.Mark(rows[^1], timer, isFiring: call is null);

        // Nothing fails from here on, so a command changes all of the memory or none of it.
        var changedKeys = keys is null || _keys?.SequenceEqual(keys) == true ? null : keys;
        _state.Set(next.State, next.StateJson);
        _timer.Value = timer;
        _keys = keys;
        foreach (var row in rows)
            RecordEvent(row);
        return new JsonTurn(new JsonResult(Head) { IsSettled = call?.Claim is not null }, rows)
        {
            Effects = kind.HasEffects ? (_chains ??= new(Head - rows.Length)).Number(effects, call?.Claim?.Chain) : [],
            Keys = changedKeys,
            Owners = owners,
        };
    }

    private string[]? OwnersUpTo(TState next)
    {
        if (!kind.HasOwners)
            return null;
        string?[] owners = [Head > 0 ? kind.OwnerOf(_state.Value) : null, kind.OwnerOf(next)];
        return [.. owners.OfType<string>().Distinct()];
    }

    /// <summary>
    /// Deletes the entity. A call with a user belongs to that user's erasure, and asks the rules first.
    /// </summary>
    private JsonTurn Delete(JsonCall call, long nowUnixMs)
    {
        var last = new JsonTurn(new JsonResult(Head), []);
        if (call.User is { } erased)
        {
            if (kind.Rules.OwnerOf(StateForRules()) != erased)
                return last;
            if (kind.Rules.OnErasure(StateForRules()) is { } command)
                last = Decide(command, call with { User = null }, nowUnixMs);
            if (last.Result.Rejection is not null)
                return last;
        }

        var tombstone = new JsonEvent(NamedJson.Deletion, nowUnixMs, User: null);
        RecordDeletion(tombstone, Head + 1);
        return last with
        {
            Result = new JsonResult(Head) { IsDeleted = true },
            Events = [.. last.Events, tombstone],
            Keys = [],
        };
    }

    private void RecordEvent(JsonEvent row)
    {
        _headAt = row.AtUnixMs;
        _timer.Record(row.TimerFired, row.TimerRejected);
        _known.RecordEvent(row, ++Head);
    }

    private void RecordDeletion(JsonEvent tombstone, long seq)
    {
        Head = seq;
        _headAt = tombstone.AtUnixMs;
        _isDeleted = true;
        _state.Set(kind.Initial.New(), kind.States.InitialJson);
        _timer.Value = null;
    }
}
