using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Traces calls to a room: at the caller, and, one for each room that gets a traced call, at its owner.</summary>
internal sealed class CallSpans
{
    private readonly Dictionary<(IActorRef Asker, long Number), Activity> _open = [];

    public static async Task<RoomReply> AroundAsync(RoomCall call, Func<RoomCall, Task<RoomReply>> send, Meters? meters)
    {
        var (method, began, error) = (RoomCodecs.All.Of(call.Command).Name, Stopwatch.GetTimestamp(), (string?)null);
        using var span = Spans.OfCall(method, ActivityKind.Client);
        try
        {
            return await send(span is { Recorded: true, Id: { } id } ? call with { Trace = id } : call).ConfigureAwait(false);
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

    public void Begin(IActorRef asker, RoomCall call)
    {
        var before = Activity.Current; // An actor goes on with other calls.
        if (!_open.ContainsKey((asker, call.Number)) && Spans.OfCall(RoomCodecs.All.Of(call.Command).Name, ActivityKind.Server, call.Trace) is { } span) _open[(asker, call.Number)] = span;
        Activity.Current = before;
    }

    public void End(IActorRef asker, in EntityAnswer answer)
    {
        if (!_open.Remove((asker, answer.Number), out var span)) return;
        if (answer.Failure is { } failure) span.Fail($"{failure.Kind}");
        span.Dispose();
    }
}
