using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>Sends this node's requests, and retries each until it is answered or its time is up. Thread-safe.</summary>
/// <remarks>It may be used before the node is a member. Requests then wait, for as long as for any answer.</remarks>
internal sealed class EntityCalls(
    INodeView node,
    CallLimits limits,
    EntityRegions regions,
    ShardRoutes routes,
    StoreHealth health
)
{
    private readonly CallTable _calls = new(limits.CallsPerEntityMax, limits.CallsMax);
    private readonly LoadLimit _load = new();

    public static long NowMs => (long)TimeProvider.System.GetElapsedTime(0).TotalMilliseconds;

    public Meters? Meters { get; init; }

    /// <summary>Called with each new request, which needs <see cref="Tick"/> from then on.</summary>
    public Action? Began { get; init; }

    /// <summary>How many requests wait for their answer.</summary>
    public int Count => _calls.Count;

    /// <summary>The number for a new request.</summary>
    public long NextNumber() => _calls.NextNumber();

    /// <summary>False if the entities cannot keep up, so that a client's command is to be rejected.</summary>
    public bool TryAdmit()
    {
        if (_load.Admits(_calls.OfClients - routes.Held))
            return true;
        Meters?.Overloaded();
        return false;
    }

    /// <summary>Sends a command. It takes its place in the entity's order now, not when it is awaited.</summary>
    /// <param name="call">The command.</param>
    /// <param name="ofAClient">It counts towards <see cref="TryAdmit"/>.</param>
    /// <param name="inline">The caller only queues the result, and does so on the thread that brings it.</param>
    /// <exception cref="HostException">There was no answer.</exception>
    public Task<T> CallAsync<T>(EntityCall call, bool ofAClient = false, bool inline = false) =>
        Spans.AreWanted || Meters?.TimesCalls == true
            ? MeasureAsync<T>(call, ofAClient, inline)
            : BeginCall<T>(call, ofAClient, inline);

    /// <exception cref="HostException">There was no answer.</exception>
    public Task<T> AskAsync<T>(EntityRequest query) =>
        AskAsync<T>(regions.Of(query.Key), query.Key, query.Number, query);

    /// <summary>Asks any sharded actor whose answer is passed to <see cref="Answered(long, object)"/>.</summary>
    /// <exception cref="HostException">There was no answer.</exception>
    public Task<T> AskAsync<T>(EntityRegion? region, string target, long number, object message) =>
        Begin(new PendingCall<T>(number, target, message) { Region = region, GiveUpAtMs = GiveUpAtMs() });

    public void Answered(long number, object result) => _calls.Remove(number)?.Answer(result);

    /// <param name="answer">Of an entity.</param>
    /// <param name="from">Its node, if it came in a batch.</param>
    /// <param name="nowMs">When it came.</param>
    public void Answered(in EntityAnswer answer, PeerNode? from, long nowMs)
    {
        if (answer.Failure is { } failure)
        {
            if (_calls.Find(answer.Number) is { } failed)
                Failed(failed, failure, nowMs);
            return;
        }

        if (_calls.Remove(answer.Number) is not { } call)
            return;
        _load.Answered(nowMs - call.SentAtMs);
        if (call.Via != from)
            routes.Heard(call.Target, from, nowMs);
        Measure(call, answer.Result);
        call.Answer(answer.Result!);
    }

    /// <summary>Retries the requests that are due, and gives up those whose time is up.</summary>
    public void Tick(long nowMs)
    {
        _load.Tick(nowMs);
        routes.PauseMs = _load.PauseMs(_calls.Count);
        routes.Tick(regions.Inbox is not null && node.MemberWithout(EntityBatch.Capability) is null, nowMs);
        var (again, over) = _calls.Due(nowMs);
        foreach (var call in again)
            Send(call, nowMs);
        foreach (var call in over)
            GiveUp(call);
    }

    public void Close()
    {
        foreach (var call in _calls.Close())
            call.Fail(HostFailure.Unavailable, "This node is stopping; the call may have taken effect.");
    }

    private long GiveUpAtMs() => NowMs + (long)limits.AskTimeout.TotalMilliseconds;

    private Task<T> MeasureAsync<T>(EntityCall call, bool ofAClient, bool inline) =>
        CallSpans.AroundAsync(call, traced => BeginCall<T>(traced, ofAClient, inline), Meters);

    private Task<T> BeginCall<T>(EntityCall call, bool ofAClient, bool inline) =>
        Begin(
            new PendingCall<T>(call.Number, call.Key, call, inline)
            {
                Region = regions.Of(call.Key),
                GiveUpAtMs = GiveUpAtMs(),
                IsOfAClient = ofAClient,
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
                    ? new HostException(HostFailure.Unavailable, "This node is stopping; ask another one.")
                    : new HostException(
                        HostFailure.Busy,
                        $"Too many calls to {NameOf(call)} wait for an answer. Repeat it later."
                    )
            );
        }

        Send(call, NowMs);
        Began?.Invoke();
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

        call.Sent(nowMs);
        regions.Tell(call.Region, call.Message);
    }

    private void Measure(PendingCall call, object? result)
    {
        if (Meters is not { } meters || call.Message is not EntityCall command)
            return;
        meters.Latencies.Add(Stopwatch.GetElapsedTime(call.Began));
        if (result is not null)
            command.Count(result, meters);
    }

    private void Failed(PendingCall call, EntityFailure failure, long nowMs)
    {
        var isFirst = call.LastFailure is null;
        call.Rejected();

        // Busy says that the command had no effect, which does not hold while an earlier copy may be waiting for its commit.
        if (failure.Kind == HostFailure.Busy && call is { Message: EntityCall, Unanswered: > 0 })
            return;
        call.LastFailure = failure;
        if (failure.Kind == HostFailure.StoreUnavailable)
            health.Suspect(); // Another node's database is this node's too.
        switch (failure.Kind)
        {
            // Its next owner is there already, or its predecessor was on its way.
            case HostFailure.Unavailable or HostFailure.OutOfOrder when isFirst:
                Send(call, nowMs);
                break;
            case HostFailure.Unavailable or HostFailure.StoreUnavailable:
            case HostFailure.OutOfOrder
                when call.Message is EntityCall early
                    && _calls.IsWaiting(early.Key, early.Id with { Sequence = early.After }):
                break;
            default:
                _calls.Remove(call.Number)?.Fail(failure.Kind, failure.Text);
                break;
        }
    }

    private void GiveUp(PendingCall call)
    {
        Measure(call, result: null);
        var givenUp = $"Given up after {limits.AskTimeout.TotalSeconds:0.###} s";
        if (node.NotStarted is { } advice)
        {
            call.Fail(HostFailure.NotStarted, $"{advice} {givenUp}; the call had no effect.");
            return;
        }

        var (kind, why) =
            call.LastFailure is { } failure ? (failure.Kind, failure.Text)
            : regions.Inbox is null ? (HostFailure.Unavailable, "This node is no member yet.")
            : call.Region?.WithoutHosts() is { } nobody ? (HostFailure.Unavailable, nobody)
            : node.State == HostState.StoreUnavailable ? (HostFailure.StoreUnavailable, "The database is unavailable.")
            : (HostFailure.Timeout, $"{NameOf(call)} did not answer.");
        // On SQLite, the call's commit may still be waiting behind this node's other writers.
        var hint = StoreErrors.AdviceOn($"{why} {node.StoreFault} {health.ErrorSince(call.Began)}");
        call.Fail(kind, $"{why.TrimEnd('.')}. {givenUp}; the call may have taken effect.{hint}");
    }
}
