using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// The actor of one of the application's entities. It keeps the entity's row in <see cref="TimerTable"/> consistent
/// with its events.
/// </summary>
internal sealed class JsonEntityActor(string key, string kind, EntitySetup setup, IJsonMemory memory, TimerTable timers)
    : EntityActor(key, EntityKind.PersistenceIdOf(key), setup, memory)
{
    /// <summary>
    /// The maximum number of timers that fire while the actor handles one message. A limit is needed because a timer's
    /// command may set another timer that is already due, as a repeating timer does after an outage.
    /// </summary>
    private const int TimersPerTurn = 1_000;

    private const long Unknown = -1;

    private readonly IJsonMemory _memory = memory;

    /// <summary>The due time in the timer's row; 0 if there is no row, or <see cref="Unknown"/>.</summary>
    private long _rowDue;
    private bool _hasLoggedFailure;

    protected override string Description => $"Entity {EntityKind.Describe(Key)}";

    /// <summary>
    /// Repairs the timer's row, because new rules may give a stored state a timer that has no row yet. If this write
    /// fails, the next event writes the row.
    /// </summary>
    protected override void OnRecovered()
    {
        if (_memory.TimerDue == 0)
            return;
        _rowDue = Unknown;
        var repair = timers.Ensure(PersistenceId, kind, _memory.Head, _memory.TimerDue);
        _ = JournalStore.Of(Context.System).WriteAsync(new StatementWork(repair, CancellationToken.None));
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
        var timerError = FireDueTimers(now);
        if (timerError is null && IsDue(now))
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

    private void HandleCall(JsonCall call, IActorRef caller, long nowUnixMs)
    {
        var turn = _memory.Handle(call, nowUnixMs);
        WriteTurn(turn);
        var reply = new CallReply(call.Number, turn.Result);
        if (turn.Events.Count > 0 || turn.IsRetry)
            ReplyAfterCommit(caller, reply);
        else
            ReplyAfterConfirmation(caller, reply);
    }

    private bool IsDue(long nowUnixMs) => _memory.TimerDue is > 0 and var due && due <= nowUnixMs;

    /// <summary>
    /// Fires the due timers. Returns the error if a timer's command failed; otherwise null. The actor still handles
    /// callers' commands after such a failure, because one of them may change the state that causes it.
    /// </summary>
    private string? FireDueTimers(long nowUnixMs)
    {
        for (var i = 0; i < TimersPerTurn && IsDue(nowUnixMs); i++)
        {
            var turn = _memory.Fire(nowUnixMs);
            WriteTurn(turn);
            if (turn.Result.Error is { } error)
                return error;
        }

        return null;
    }

    /// <summary>
    /// Queues the events of a command or a timer for writing. If the timer has changed, the last event also updates the
    /// timer's row.
    /// </summary>
    private void WriteTurn(JsonTurn turn)
    {
        if (turn.Cause is not null && !_hasLoggedFailure)
        {
            _hasLoggedFailure = true; // Log only once: each caller gets the error, and a client could flood the log.
            Log.Warning(
                turn.Cause,
                "{0} failed to execute a command, and stored none of its events: {1}",
                Description,
                turn.Result.Error
            );
        }

        if (turn.Events.Count == 0 && _memory.TimerDue != _rowDue)
            // The timer has fired without an event, so the poller may delete or reschedule its row.
            _rowDue = Unknown;
        for (var i = 0; i < turn.Events.Count; i++)
        {
            var stored = turn.Events[i];
            if (i == turn.Events.Count - 1 && _memory.TimerDue != _rowDue)
            {
                _rowDue = _memory.TimerDue;
                stored = stored with { ExtraStatements = [timers.Set(PersistenceId, kind, _memory.Head, _rowDue)] };
            }

            Write(stored);
        }
    }
}
