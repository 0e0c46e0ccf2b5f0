using ActorCluster.Common;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// The actor of one of the application's entities. It commits the timer, keys and effects with the events.
/// </summary>
internal sealed class JsonEntityActor(string key, EntityKind kind, EntitySetup setup, IJsonMemory memory, TurnRows rows)
    : EntityActor(key, EntityKind.PersistenceIdOf(key), setup, memory)
{
    private const long Unknown = -1;

    private readonly IJsonMemory _memory = memory;
    private readonly TimerRun _timers = new(memory);

    /// <summary>The due time in the timer's row; 0 if there is no row, or <see cref="Unknown"/>.</summary>
    private long _rowDue;
    private bool _hasLoggedFailure;

    protected override string Description => $"Entity {EntityKind.Describe(Key)}";

    /// <summary>Repairs the timer's row, because new rules may give a stored state a timer without one.</summary>
    protected override void OnRecovered()
    {
        if (_memory.TimerDue == 0)
            return;
        _rowDue = Unknown;
        var repair = rows.Timers.Ensure(PersistenceId, kind.Name, _memory.Head, _memory.TimerDue);
        _ = TimerRepair.RunAsync(repair, JournalStore.Of(Context.System), Log, Description, Stopped);
    }

    protected override void Serve(object message, IActorRef sender)
    {
        if (message is not EntityRequest request)
        {
            base.Serve(message, sender);
            return;
        }

        if (!TryAdmit(request, sender))
            return;
        var now = NowUnixMs;
        var timerError = _timers.IsDue(now) ? _timers.Fire(now, WriteTimer) : null;
        if (timerError is not null)
            _rowDue = Unknown; // The poller postpones the row, and an event that fixes the cause must undo that.
        if (timerError is null && _timers.IsDue(now))
        {
            var catchingUp = new EntityFailure(
                CallFailure.Unavailable,
                $"{Description} is catching up with its timers."
            );
            ReplyAfterCommit(sender, CallReply.Failed(request.Number, catchingUp));
        }
        else if (request is JsonCall call)
        {
            HandleCall(call, sender, now);
        }
        else
        {
            var result = request is JsonQuery { WithState: true }
                ? _memory.Query(withState: true)
                : _memory.Query(withState: false) with
                {
                    Error = timerError,
                };
            ReplyAfterConfirmation(sender, new CallReply(request.Number, result));
        }
    }

    protected override void OnCommitted(JournalEvent stored, long seq) => rows.OnCommitted((JsonEvent)stored);

    /// <remarks>An erasure cannot delete such an entity, because its rules may want to keep it.</remarks>
    protected override bool TryDeleteUnreadable(object message, IActorRef sender)
    {
        if (message is not JsonCall { Command.IsDeletion: true, User: null } deletion)
            return false;
        _memory.SkipTo(CommittedSeq);
        HandleCall(deletion, sender, NowUnixMs);
        return true;
    }

    private void HandleCall(JsonCall call, IActorRef caller, long nowUnixMs)
    {
        var turn = _memory.Handle(call, nowUnixMs);
        WriteTurn(turn, call.Claim);
        _timers.EndUnlessDue(nowUnixMs);
        var reply = new CallReply(call.Number, turn.Result);
        if (turn.Events.Count > 0 || turn.IsRetry)
            ReplyAfterCommit(caller, reply, writesText: turn.Effects.Count > 0 || turn.Keys is not null);
        else
            ReplyAfterConfirmation(caller, reply);
    }

    private void WriteTimer(JsonTurn turn)
    {
        WriteTurn(turn, claim: null);
        if (turn is not { Events.Count: 0, Result.Error: null })
            return;
        TakeSnapshot(); // No event records that the timer has fired.
        if (turn.Result.Rejection is { } reason)
            Log.Info("{0} rejected its timer's command: {1}", Description, OneLine.Sanitize(reason));
    }

    /// <summary>Queues the events of a command or a timer for writing.</summary>
    private void WriteTurn(JsonTurn turn, EffectClaim? claim)
    {
        if (turn.Cause is not null && !_hasLoggedFailure)
        {
            _hasLoggedFailure = true; // Log only once: each caller gets the error, and a client could flood the log.
            Log.Warning(
                turn.Cause,
                "{0} failed to execute a command, and stored none of its events: {1}",
                Description,
                OneLine.Sanitize(turn.Result.Error!)
            );
        }

        long? newDue = _memory.TimerDue == _rowDue ? null : _memory.TimerDue;
        if (turn.Events.Count == 0)
        {
            // If the timer has fired without an event, the poller may delete or reschedule its row.
            if (newDue is not null)
                _rowDue = Unknown;
            return;
        }

        _rowDue = _memory.TimerDue;
        for (var i = 0; i < turn.Events.Count - 1; i++)
            Write(turn.Events[i]);
        Write(rows.LastEventOf(kind, Key, turn, claim, newDue));
    }
}
