using System.Text;
using ActorCluster.Entities;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>A room's items as server-sent events. An event's id is the item's sequence number and time, so any node can continue after it.</summary>
internal sealed class RoomEventStream(ApiCall call, Subscriber subscriber, string room, CancellationToken stop)
{
    private readonly HttpResponse _response = call.Context.Response;

    public static async Task ServeAsync(ApiCall call)
    {
        var (gateway, room) = (call.Gateway, await call.RoomAsync().ConfigureAwait(false));
        if (!gateway.TryEnter())
            throw ApiProblem.Later("Full", gateway.Full);
        try
        {
            var subscriber = new Subscriber(gateway.Subscriptions, call.Caller) { OnlyWatches = true };
            await gateway
                .Streams.RunAsync(
                    new OpenStream(call.Credentials, subscriber),
                    stop => new RoomEventStream(call, subscriber, room, stop).RunAsync(),
                    call.Context.RequestAborted
                )
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is OperationCanceledException or IOException or HostException or InvalidDataException
                && call.Context.Response.HasStarted
            )
        {
            // The client continues after its last event, here or on another node.
        }
        finally
        {
            gateway.Leave();
        }
    }

    private async Task RunAsync()
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        await using var events = EventSubscription
            .StreamAsync(call.Gateway, subscriber, room, PositionOf(call), ending.Token)
            .GetAsyncEnumerator(ending.Token);
        // The first step checks the access, so a rejection still gets its status code.
        var next = Task.FromResult(await events.MoveNextAsync().ConfigureAwait(false));
        _response.ContentType = "text/event-stream; charset=utf-8";
        _response.Headers["X-Accel-Buffering"] = "no";
        call.Context.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        call.Gateway.Host.Presence.Connected(call.Caller.User);
        try
        {
            await SendAsync("retry: 1000\n\n").ConfigureAwait(false);
            for (; await PingUntilAsync(next).ConfigureAwait(false); next = events.MoveNextAsync().AsTask())
            {
                var sent = events.Current;
                await SendAsync(
                        $"event: {sent.Name}\nid: {sent.Cursor}\ndata: {Encoding.UTF8.GetString(sent.Json)}\n\n"
                    )
                    .ConfigureAwait(false);
            }
        }
        finally
        {
            call.Gateway.Host.Presence.Disconnected(call.Caller.User);
            // An enumerator cannot be disposed during a step.
            await ending.CancelAsync().ConfigureAwait(false);
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>A browser that reconnects repeats the URL, so its header comes before the query.</summary>
    private static StreamPosition PositionOf(ApiCall call) =>
        call.Context.Request.Headers["Last-Event-ID"].ToString() is { Length: > 0 } id
            ? StreamEvent.Parse("Last-Event-ID", id)
            : new StreamPosition(call.Input.Number("after") ?? StreamPosition.Now);

    private async Task<bool> PingUntilAsync(Task<bool> next)
    {
        while (true)
        {
            await ((Task)next.WaitAsync(GatewayLimits.PingEvery)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
            if (next.IsCompleted)
                return await next.ConfigureAwait(false);
            await SendAsync(": ping\n\n").ConfigureAwait(false);
        }
    }

    private async Task SendAsync(string text)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(GatewayLimits.UnsentFor);
        try
        {
            await _response.WriteAsync(text, limit.Token).ConfigureAwait(false);
            await _response.Body.FlushAsync(limit.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException cause)
        {
            call.Context.Abort();
            throw new IOException("The client takes no more events.", cause);
        }
    }
}
