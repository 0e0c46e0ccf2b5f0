using System.Runtime.ExceptionServices;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Persistence;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Entities;

/// <summary>
/// Wakes the entities of one kind whose timers are due, by sending each a query. Two nodes may poll at the same time
/// without harm, because the entity itself fires each timer only once.
/// </summary>
internal sealed partial class TimerPoller(
    string kind,
    EntityHost host,
    TimerTable timers,
    JournalStore writer,
    ILogger log
)
{
    public static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(250);

    private const int ConcurrentWakeUpsMax = 1_024;

    /// <summary>The delay after a timer's rules have failed, so that the timer does not hold up the others.</summary>
    private const int RetryFailedAfterMs = 60_000;

    /// <summary>The delay after an entity did not reply.</summary>
    private const int RetryUnansweredAfterMs = 1_000;

    /// <summary>The wake-ups in progress, by persistence id. A slow one does not delay the others.</summary>
    private readonly Dictionary<string, Task> _waking = new(StringComparer.Ordinal);
    private readonly LogPace _logPace = new();

    /// <summary>
    /// The error of the last attempt to reschedule a row; null for none. The row stays due, so its entity is woken
    /// again.
    /// </summary>
    private volatile ExceptionDispatchInfo? _rescheduleFailure;

    private long _warnsUntilMs;

    /// <summary>The finding while a timer keeps failing. It is public, so it names no entity.</summary>
    public string? Warning =>
        NowUnixMs < Volatile.Read(ref _warnsUntilMs)
            ? $"A timer of the kind {kind} has failed, and is retried each minute. The log has the cause (event 2370)."
            : null;

    private long NowUnixMs => host.Setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    public async Task<NextStep> StepAsync()
    {
        // Forget completed wake-ups before the query, not after it. The query may still return the row of a wake-up
        // that completes meanwhile, and that entity should not be woken again.
        foreach (var (id, waking) in _waking)
        {
            if (waking.IsCompleted)
                _waking.Remove(id);
        }

        var due = await timers
            .DueAsync(host.Setup.Journal.Reader, kind, NowUnixMs, ConcurrentWakeUpsMax)
            .ConfigureAwait(false);
        foreach (var (id, seq) in due)
        {
            if (_waking.Count < ConcurrentWakeUpsMax && !_waking.ContainsKey(id))
                _waking.Add(id, WakeAsync(id, seq));
        }

        if (due.Count == 0)
            _rescheduleFailure = null;
        _rescheduleFailure?.Throw();
        if (due.Count < ConcurrentWakeUpsMax)
            return NextStep.AfterPeriod;
        await Task.WhenAny(Task.Delay(PollEvery), Task.WhenAll(_waking.Values)).ConfigureAwait(false);
        return NextStep.After(TimeSpan.Zero);
    }

    [LoggerMessage(
        2370,
        LogLevel.Warning,
        "The timer of entity {Entity} failed, and will be retried in a minute: {Reason}"
    )]
    private static partial void TimerFailed(ILogger log, string entity, string reason);

    private async Task WakeAsync(string id, long seq)
    {
        try
        {
            var next = await NextDueAsync(EntityKind.KeyOfPersistenceId(id)).ConfigureAwait(false);
            await writer
                .WriteAsync(new StatementWork(timers.Reschedule(id, seq, next), CancellationToken.None))
                .ConfigureAwait(false);
            _rescheduleFailure = null;
        }
        catch (Exception cause)
        {
            _rescheduleFailure = ExceptionDispatchInfo.Capture(cause);
        }
    }

    /// <summary>Wakes an entity. Returns when to wake it next, in milliseconds since 1970; 0 for never.</summary>
    private async Task<long> NextDueAsync(string key)
    {
        string reason;
        try
        {
            var result = await JsonQuery.AskAsync(host.Calls, key).ConfigureAwait(false);
            if (result.Error is null)
                return result.TimerDue;
            reason = result.Error;
        }
        catch (CallFailedException failure)
        {
            if (failure.IsRetryable)
                return NowUnixMs + RetryUnansweredAfterMs;
            reason = failure.Message;
        }

        Volatile.Write(ref _warnsUntilMs, NowUnixMs + (RetryFailedAfterMs * 3 / 2));
        if (_logPace.IsDue())
            TimerFailed(log, EntityKind.Describe(key), OneLine.Sanitize(reason));
        return NowUnixMs + RetryFailedAfterMs;
    }
}
