using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// Sends this node's requests to entities, and retries each until it gets a reply or times out. Thread-safe.
/// </summary>
/// <remarks>It may be used before the node is a member. Requests then wait, with the usual timeout.</remarks>
/// <param name="node">The node's state and its view of the cluster.</param>
/// <param name="limits">The timeout and the limits of pending requests.</param>
/// <param name="regions">Finds the shard region of a key.</param>
/// <param name="routes">Sends a request to its entity's node.</param>
/// <param name="health">Tracks the database's errors on this node.</param>
/// <param name="meters">The node's metrics; null for none.</param>
/// <param name="onRequestStarted">
/// Called for each new request, because <see cref="Tick"/> must run regularly while a request is pending.
/// </param>
internal sealed class EntityCalls(
    INodeView node,
    CallLimits limits,
    EntityRegions regions,
    ShardRoutes routes,
    StoreHealth health,
    Meters? meters,
    Action onRequestStarted
)
{
    private readonly CallTable _calls = new(limits.CallsPerEntityMax, limits.CallsMax);
    private readonly LoadLimit _load = new();

    /// <summary>
    /// The monotonic time in milliseconds, which all <c>nowMs</c> parameters of calls and subscriptions use.
    /// </summary>
    public static long NowMs => (long)TimeProvider.System.GetElapsedTime(0).TotalMilliseconds;

    /// <summary>The number of requests that are waiting for a reply.</summary>
    public int Count => _calls.Count;

    /// <inheritdoc cref="LoadLimit.IsOverloaded" />
    public bool IsOverloaded => _load.IsOverloaded;

    /// <summary>Returns the number for a new request.</summary>
    public long NextNumber() => _calls.NextNumber();

    /// <summary>Returns false if the entities are overloaded, so that a client's command must be rejected.</summary>
    public bool TryAdmit()
    {
        if (_load.Admits(_calls.ClientCallCount - routes.HeldCallCount))
            return true;
        meters?.Overloaded();
        return false;
    }

    /// <summary>
    /// Sends a command. Its order among the entity's commands is fixed by this call, not by when it is awaited.
    /// </summary>
    /// <param name="call">The command.</param>
    /// <param name="isFromClient">
    /// Whether the command is a client's, and so counts towards <see cref="TryAdmit"/>.
    /// </param>
    /// <param name="inline">
    /// Whether the task's continuations run on the thread that delivers the reply. Such a continuation must do no more
    /// than queue the result.
    /// </param>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public Task<T> CallAsync<T>(EntityCall call, bool isFromClient = false, bool inline = false) =>
        Spans.HasListeners || meters?.IsCallTimingEnabled == true
            ? MeasureAsync<T>(call, isFromClient, inline)
            : BeginCall<T>(call, isFromClient, inline);

    /// <summary>Sends a query to an entity.</summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public Task<T> AskAsync<T>(EntityRequest query) =>
        AskAsync<T>(regions.Of(query.Key), query.Key, query.Number, query);

    /// <summary>
    /// Sends a request to any sharded actor. Its reply must be passed to <see cref="OnReply(long, object)"/>.
    /// </summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public Task<T> AskAsync<T>(EntityRegion? region, string target, long number, object message) =>
        Begin(new PendingCall<T>(number, target, message) { Region = region, GiveUpAtMs = GiveUpAtMs() });

    public void OnReply(long number, object result) => _calls.Remove(number)?.Complete(result);

    /// <summary>Completes, retries or fails the request that an entity has replied to.</summary>
    /// <param name="reply">The entity's reply.</param>
    /// <param name="from">The entity's node; null if the reply did not come in a batch.</param>
    /// <param name="nowMs">When the reply arrived.</param>
    public void OnReply(in CallReply reply, PeerNode? from, long nowMs)
    {
        if (reply.Failure is { } failure)
        {
            if (_calls.Find(reply.Number) is { } failed)
                HandleFailure(failed, failure, nowMs);
            return;
        }

        if (_calls.Remove(reply.Number) is not { } call)
            return;
        _load.RecordReply(nowMs - call.SentAtMs);
        if (call.Via != from)
            routes.OnReplyFrom(call.Target, from, nowMs);
        Measure(call, reply.Result);
        call.Complete(reply.Result!);
    }

    /// <summary>Retries the requests that are due, and fails those that have timed out.</summary>
    public void Tick(long nowMs)
    {
        _load.Tick(nowMs);
        routes.PauseMs = _load.PauseMs(_calls.Count);
        routes.Tick(regions.Inbox is not null, nowMs);
        var (toRetry, timedOut) = _calls.CollectDue(nowMs);
        foreach (var call in toRetry)
            Send(call, nowMs);
        foreach (var call in timedOut)
            GiveUp(call);
    }

    public void Close()
    {
        foreach (var call in _calls.Close())
            call.Fail(CallFailure.Unavailable, $"This node is stopping{Consequence(call)}.");
    }

    private static string Consequence(PendingCall call) =>
        call.Message is (EntityRequest and not EntityCall) or IOnlyReads ? "" : "; the call may have taken effect";

    private long GiveUpAtMs() => NowMs + (long)limits.AskTimeout.TotalMilliseconds;

    private Task<T> MeasureAsync<T>(EntityCall call, bool isFromClient, bool inline) =>
        CallSpans.TraceAsync(call, traced => BeginCall<T>(traced, isFromClient, inline), meters);

    private Task<T> BeginCall<T>(EntityCall call, bool isFromClient, bool inline) =>
        Begin(
            new PendingCall<T>(call.Number, call.Key, call, inline)
            {
                Region = regions.Of(call.Key),
                GiveUpAtMs = GiveUpAtMs(),
                IsFromClient = isFromClient,
            }
        );

    private Task<T> Begin<T>(PendingCall<T> call)
    {
        if (call.Region is { IsAbsent: true } absent)
            return Task.FromException<T>(absent.NotHosted());
        if (!_calls.TryAdd(call))
        {
            return Task.FromException<T>(
                _calls.IsClosed
                    ? new CallFailedException(CallFailure.Unavailable, "This node is stopping; retry on another node.")
                    : new CallFailedException(
                        CallFailure.Busy,
                        $"Too many calls to {NameOf(call)} are waiting for a reply. Retry later."
                    )
            );
        }

        Send(call, NowMs);
        onRequestStarted();
        return call.Task;
    }

    private static string NameOf(PendingCall call) => call.Region?.Describe(call.Target) ?? call.Target;

    private void Send(PendingCall call, long nowMs)
    {
        if (call.Message is IEntityMessage)
        {
            routes.Send(call, nowMs);
            return;
        }

        call.RecordAttempt(nowMs);
        regions.Tell(call.Region, call.Message);
    }

    private void Measure(PendingCall call, object? result)
    {
        if (meters is null || call.Message is not EntityCall command)
            return;
        meters.Latencies.Add(Stopwatch.GetElapsedTime(call.Began));
        if (result is not null)
            command.RecordInMetrics(result, meters);
    }

    private void HandleFailure(PendingCall call, EntityFailure failure, long nowMs)
    {
        var isFirst = call.LastFailure is null;
        call.RecordFailedAttempt();

        // Busy guarantees to the caller that the command had no effect. But an earlier attempt that has no reply yet
        // may still be committed, so ignore Busy in that case and keep the call pending.
        if (failure.Kind == CallFailure.Busy && call is { Message: EntityCall, AttemptsWithoutReply: > 0 })
            return;
        call.LastFailure = failure;
        if (failure.Kind == CallFailure.StoreUnavailable)
            // The entity's node uses the same database as this node, so probe whether this node's writes fail too.
            health.Suspect();
        switch (failure.Kind)
        {
            // The effect's row may be gone, and each further attempt would then restart the entity. So the caller reads
            // the row again first.
            case var _ when call.Message is EntityCall { Claim: not null }:
                routes.OnFailureFrom(call);
                _calls.Remove(call.Number)?.Fail(failure.Kind, failure.Text);
                break;
            // Retry at once: the entity's next owner may already be running, or the preceding command was in flight.
            case CallFailure.Unavailable or CallFailure.OutOfOrder when isFirst:
                Send(call, nowMs);
                break;
            case CallFailure.Unavailable or CallFailure.StoreUnavailable:
            case CallFailure.OutOfOrder
                when call.Message is EntityCall early
                    && _calls.IsWaiting(early.Key, early.Id with { Sequence = early.After }):
                break; // The call stays pending, and a later tick retries it.
            default:
                _calls.Remove(call.Number)?.Fail(failure.Kind, failure.Text);
                break;
        }
    }

    private void GiveUp(PendingCall call)
    {
        Measure(call, result: null);
        var timeoutText = $"Timed out after {limits.AskTimeout.TotalSeconds:0.###} s";
        if (node.NotStarted is { } advice)
        {
            call.Fail(CallFailure.NotStarted, $"{advice} {timeoutText}; the call had no effect.");
            return;
        }

        var (kind, reason) = ExplainTimeout(call);
        // Look for advice in this node's own recent database errors too. On SQLite, the call's commit may not have
        // failed itself, but still be waiting for this node's other writers.
        var hint = StoreErrors.AdviceOn($"{reason} {node.StoreError} {health.ErrorSince(call.Began)}");
        call.Fail(kind, $"{reason.TrimEnd('.')}. {timeoutText}{Consequence(call)}.{hint}");
    }

    private (CallFailure Kind, string Reason) ExplainTimeout(PendingCall call)
    {
        if (call.LastFailure is { } failure)
            return (failure.Kind, failure.Text);
        if (regions.Inbox is null)
            return (CallFailure.Unavailable, "This node is not a member of the cluster yet.");
        if (call.Region?.NoHostsWarning() is { } missingHosts)
            return (CallFailure.Unavailable, missingHosts);
        if (node.State == HostState.StoreUnavailable)
            return (CallFailure.StoreUnavailable, "The database is unavailable.");
        return (CallFailure.Timeout, $"There was no reply from {NameOf(call)}.");
    }
}
