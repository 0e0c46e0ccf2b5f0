using System.Diagnostics;
using ActorCluster.Common;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Creates tracing spans for calls to entities. The caller uses the static method. An entity's actor creates an
/// instance when it receives its first traced call.
/// </summary>
internal sealed class CallSpans
{
    private readonly Dictionary<(IActorRef Caller, long Number), Activity> _open = [];

    /// <summary>Sends a call inside a client span, and records its duration and outcome in the metrics.</summary>
    public static async Task<T> TraceAsync<T>(EntityCall call, Func<EntityCall, Task<T>> send, Meters? meters)
    {
        var method = call.Method;
        var began = Stopwatch.GetTimestamp();
        string? error = null;
        using var span = Spans.StartCall(method, ActivityKind.Client);
        try
        {
            return await send(span is { Recorded: true, Id: { } id } ? call with { Trace = id } : call)
                .ConfigureAwait(false);
        }
        catch (CallFailedException failure)
        {
            error = $"{failure.Kind}";
            span?.Fail(error);
            throw;
        }
        finally
        {
            meters?.CallEnded(method, error, Stopwatch.GetElapsedTime(began));
        }
    }

    public void Begin(IActorRef caller, EntityCall call)
    {
        var before = Activity.Current; // It is restored below, because the actor goes on to handle other calls.
        if (
            !_open.ContainsKey((caller, call.Number))
            && Spans.StartCall(call.Method, ActivityKind.Server, call.Trace) is { } span
        )
            _open[(caller, call.Number)] = span;
        Activity.Current = before;
    }

    public void End(IActorRef caller, in CallReply reply)
    {
        if (!_open.Remove((caller, reply.Number), out var span))
            return;
        if (reply.Failure is { } failure)
            span.Fail($"{failure.Kind}");
        span.Dispose();
    }
}
