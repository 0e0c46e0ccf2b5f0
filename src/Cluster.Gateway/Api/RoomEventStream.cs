using System.Buffers;
using System.Net.ServerSentEvents;
using ActorCluster.Entities;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>
/// Streams a room's items (its events as clients receive them) as server-sent events. An event's id is the item's
/// sequence number and time, so a client that reconnects to any node can continue after that event.
/// </summary>
/// <remarks>
/// A stream counts as a connection, so its user is online. A user who joins a conference by HTTP stays in it until they
/// leave, even if their stream ends. Once they have also used a WebSocket or the hub there, they leave 20 s after their
/// last connection ends, which may be such a stream.
/// </remarks>
internal sealed class RoomEventStream(
    ApiCall call,
    Subscriber subscriber,
    BufferShare buffers,
    string room,
    CancellationToken stop
)
{
    // These two are no events, and SseFormatter writes only those.
    private const string Opening = "retry: 1000\n\n";
    private const string Ping = ": ping\n\n";

    private readonly HttpResponse _response = call.Context.Response;

    public static async Task ServeAsync(ApiCall call)
    {
        var gateway = call.Gateway;
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        if (gateway.TryEnterAs(call.Caller.User) is { } full)
            throw ApiProblem.Retryable("Full", full);

        // Not disposed, because it has no timer, and the budget may cancel it while the stream ends.
        var dropped = new CancellationTokenSource();
        var buffers = gateway.Buffers.NewShare(call.Caller.User, () => _ = dropped.CancelAsync());
        try
        {
            using var end = CancellationTokenSource.CreateLinkedTokenSource(dropped.Token, call.Context.RequestAborted);
            var subscriber = new Subscriber(gateway.Subscriptions, call.Caller) { OnlyWatches = true };
            await gateway
                .Streams.RunAsync(
                    new OpenStream(call.Credentials, subscriber),
                    stop => new RoomEventStream(call, subscriber, buffers, room, stop).RunAsync(),
                    end.Token
                )
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is OperationCanceledException or IOException or CallFailedException or InvalidDataException
                && call.Context.Response.HasStarted
            )
        {
            // The response just ends. The client reconnects to this or another node, and continues after its last
            // event.
        }
        finally
        {
            buffers.Release();
            gateway.LeaveAs(call.Caller.User);
        }
    }

    private async Task RunAsync()
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        await using var events = EventSubscription
            .StreamAsync(
                call.Gateway,
                subscriber,
                buffers,
                room,
                PositionOf(call),
                call.Input.Flag("withReceipts"),
                ending.Token
            )
            .GetAsyncEnumerator(ending.Token);
        // The first MoveNextAsync checks access before the response starts, so a rejection still gets its status code.
        var next = Task.FromResult(await events.MoveNextAsync().ConfigureAwait(false));
        _response.ContentType = "text/event-stream; charset=utf-8";
        _response.Headers["X-Accel-Buffering"] = "no";
        call.Context.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        call.Gateway.Host.Presence.Connected(call.Caller.User);
        try
        {
            await SendAsync(cancel => _response.WriteAsync(Opening, cancel)).ConfigureAwait(false);
            for (var hasEvent = await next.ConfigureAwait(false); hasEvent; )
            {
                await SendAsync(cancel => WriteAsync(events.Current, cancel)).ConfigureAwait(false);
                next = events.MoveNextAsync().AsTask();
                hasEvent = await PingUntilAsync(next).ConfigureAwait(false) && !stop.IsCancellationRequested;
            }
        }
        finally
        {
            call.Gateway.Host.Presence.Disconnected(call.Caller.User);
            // An enumerator cannot be disposed while MoveNextAsync is running.
            await ending.CancelAsync().ConfigureAwait(false);
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Returns the requested start position. <c>Last-Event-ID</c> takes precedence over the query, because a browser
    /// reconnects with the same URL, whose <c>after</c> parameter is outdated by then.
    /// </summary>
    private static StreamPosition PositionOf(ApiCall call) =>
        call.Context.Request.Headers["Last-Event-ID"].ToString() is { Length: > 0 } id
            ? StreamEvent.Parse("Last-Event-ID", id)
            : new StreamPosition(call.Input.Number("after") ?? StreamPosition.Now);

    /// <summary>Waits for the enumerator's next step, and sends keep-alive comments meanwhile.</summary>
    private async Task<bool> PingUntilAsync(Task<bool> next)
    {
        while (true)
        {
            await ((Task)next.WaitAsync(GatewayLimits.PingEvery)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
            if (next.IsCompleted)
                return await next.ConfigureAwait(false);
            await SendAsync(cancel => _response.WriteAsync(Ping, cancel)).ConfigureAwait(false);
        }
    }

    private Task WriteAsync(StreamEvent next, CancellationToken cancel) =>
        SseFormatter.WriteAsync(
            new[] { new SseItem<StreamEvent>(next, next.Name) { EventId = next.Cursor } }.ToAsyncEnumerable(),
            _response.Body,
            static (item, bytes) => bytes.Write(item.Data.Json),
            cancel
        );

    /// <summary>A cancelled write resets the connection. So a stop cancels only one that waits for the client.</summary>
    private async Task SendAsync(Func<CancellationToken, Task> write)
    {
        using var timeout = new CancellationTokenSource(GatewayLimits.SendTimeout);
        try
        {
            var sending = WriteAndFlushAsync();
            using var stopping = sending.IsCompleted ? default : stop.Register(timeout.Cancel);
            await sending.ConfigureAwait(false);
        }
        catch (OperationCanceledException cause)
        {
            call.Context.Abort();
            throw new IOException("The event stream was aborted: the client is not reading, or has gone.", cause);
        }

        async Task WriteAndFlushAsync()
        {
            await write(timeout.Token).ConfigureAwait(false);
            await _response.Body.FlushAsync(timeout.Token).ConfigureAwait(false);
        }
    }
}
