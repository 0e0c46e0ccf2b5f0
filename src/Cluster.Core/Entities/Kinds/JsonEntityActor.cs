using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>The actor of one of the application's entities. It keeps the row of its timer in step with its events.</summary>
internal sealed class JsonEntityActor(string key, string kind, EntitySetup setup, IJsonMemory memory, TimerTable timers)
    : EntityActor(key, EntityKind.PersistenceIdOf(key), setup, memory)
{
    /// <summary>A timer may set one that is due already. The rest of such a chain waits for the next message.</summary>
    private const int TimersPerTurn = 16;

    private const long Unknown = -1;

    private readonly IJsonMemory _memory = memory;

    /// <summary>The time in the timer's row; 0 if there is none.</summary>
    private long _rowDue;
    private bool _hasLoggedFailure;

    protected override string Description => $"Entity {EntityKind.Describe(Key)}";

    /// <summary>New rules may give a stored state a timer that has no row yet.</summary>
    protected override void OnRecovered() => _rowDue = _memory.TimerDue == 0 ? 0 : Unknown;

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case JsonCall call when Admit(call, sender):
                Take(call, sender, NowUnixMs);
                break;
            case JsonQuery query when Admit(query, sender):
                var timerError = FireDueTimers(NowUnixMs);
                var result = _memory.Query(query.WithState);
                ReplyAfterConfirmation(
                    sender, new EntityAnswer(query.Number, query.WithState ? result : result with { Error = timerError }));
                break;
            default:
                base.Serve(message, sender);
                break;
        }
    }

    private void Take(JsonCall call, IActorRef caller, long nowUnixMs)
    {
        FireDueTimers(nowUnixMs);
        var turn = _memory.Take(call, nowUnixMs);
        Carry(turn);
        var answer = new EntityAnswer(call.Number, turn.Result);
        if (turn.Events.Count > 0 || turn.IsRetry) ReplyAfterCommit(caller, answer);
        else ReplyAfterConfirmation(caller, answer);
    }

    /// <summary>Returns why a timer has failed; null if none has. Commands go on meanwhile, since one of them may be the repair.</summary>
    private string? FireDueTimers(long nowUnixMs)
    {
        for (var i = 0; i < TimersPerTurn && _memory.TimerDue is > 0 and var due && due <= nowUnixMs; i++)
        {
            var turn = _memory.Fire(nowUnixMs);
            Carry(turn);
            if (turn.Result.Error is { } error) return error;
        }

        return null;
    }

    private void Carry(JsonTurn turn)
    {
        if (turn.Cause is not null && !_hasLoggedFailure)
        {
            _hasLoggedFailure = true; // Each caller is told, and a client could fill the log.
            Log.Warning(turn.Cause, "{0} could not carry out a command, and has stored nothing of it: {1}", Description, turn.Result.Error);
        }

        for (var i = 0; i < turn.Events.Count; i++)
        {
            var stored = turn.Events[i];
            if (i == turn.Events.Count - 1 && _memory.TimerDue != _rowDue)
            {
                _rowDue = _memory.TimerDue;
                stored = stored with { Beside = [timers.Set(PersistenceId, kind, _memory.Head, _rowDue)] };
            }

            Write(stored);
        }
    }
}
