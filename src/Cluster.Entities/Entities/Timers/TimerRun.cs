namespace ActorCluster.Entities;

/// <summary>
/// Fires one entity's due timers. A timer's command may set another timer that is already due, as a repeating timer
/// does after an outage. Such a run is cut into turns, and is paused if it would not end.
/// </summary>
internal sealed class TimerRun(IJsonMemory memory)
{
    private const int TimersPerTurn = 1_000;

    /// <summary>A run is judged only after this many turns, because many timers may share one time.</summary>
    private const int TurnsUnjudged = 5;

    /// <summary>A run is paused if, at its pace, it needs more further turns than this to reach the present.</summary>
    private const int TurnsLeftMax = 100;

    /// <summary>
    /// A little shorter than the poller's delay after a failure, so that its next visit is not in vain.
    /// </summary>
    private const int PauseMs = 55_000;

    private const string Endless =
        "The timer stays due however often it fires. Let its event set a later time, "
        + "such as context.Now plus an interval.";

    private int _turns;
    private long _pausedUntil;

    public bool IsDue(long nowUnixMs) => memory.TimerDue is > 0 and var due && due <= nowUnixMs;

    /// <summary>
    /// Fires the due timers of one turn. Returns the error if one failed or the run is paused. The entity then still
    /// handles commands, because one of them may change the state that causes it.
    /// </summary>
    public string? Fire(long nowUnixMs, Action<JsonTurn> write)
    {
        if (IsDue(nowUnixMs) && nowUnixMs < _pausedUntil)
            return Endless;
        var firstSetDue = 0L;
        for (var i = 0; i < TimersPerTurn && IsDue(nowUnixMs); i++)
        {
            var turn = memory.Fire(nowUnixMs);
            write(turn);
            if (turn.Result.Error is { } error)
                return error;
            if (i == 0)
                firstSetDue = memory.TimerDue;
        }

        if (EndUnlessDue(nowUnixMs) || ++_turns < TurnsUnjudged)
            return null;
        if (nowUnixMs - memory.TimerDue < (memory.TimerDue - firstSetDue) * TurnsLeftMax)
            return null;
        _pausedUntil = nowUnixMs + PauseMs;
        return Endless;
    }

    /// <summary>Ends the run and its pause if no timer is due, and returns whether it did.</summary>
    public bool EndUnlessDue(long nowUnixMs)
    {
        if (IsDue(nowUnixMs))
            return false;
        _turns = 0;
        _pausedUntil = 0;
        return true;
    }
}
