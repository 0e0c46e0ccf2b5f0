using System.Diagnostics;
using ActorCluster.Common;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Traces calls: at the caller, and at the actor, which has an instance once it gets a traced call.</summary>
internal sealed class CallSpans
{
    private readonly Dictionary<(IActorRef Caller, long Number), Activity> _open = [];

    public static async Task<T> AroundAsync<T>(EntityCall call, Func<EntityCall, Task<T>> send, Meters? meters)
    {
        var method = call.Method;
        var began = Stopwatch.GetTimestamp();
        string? error = null;
        using var span = Spans.OfCall(method, ActivityKind.Client);
        try
        {
            return await send(span is { Recorded: true, Id: { } id } ? call with { Trace = id } : call)
                .ConfigureAwait(false);
        }
        catch (HostException failure)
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
        var before = Activity.Current; // An actor goes on with other calls.
        if (
            !_open.ContainsKey((caller, call.Number))
            && Spans.OfCall(call.Method, ActivityKind.Server, call.Trace) is { } span
        )
            _open[(caller, call.Number)] = span;
        Activity.Current = before;
    }

    public void End(IActorRef caller, in EntityAnswer answer)
    {
        if (!_open.Remove((caller, answer.Number), out var span))
            return;
        if (answer.Failure is { } failure)
            span.Fail($"{failure.Kind}");
        span.Dispose();
    }
}
