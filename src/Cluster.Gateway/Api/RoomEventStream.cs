using System.Text;
using ActorCluster.Commands;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>A room's items as server-sent events. An event's id is the item's sequence number and time, so any node can continue after it.</summary>
internal sealed class RoomEventStream(ApiCall call, string room, CancellationToken stop)
{
    private readonly HttpResponse _response = call.Context.Response;

    public static async Task ServeAsync(ApiCall call)
    {
        var (gateway, room) = (call.Gateway, await call.RoomAsync().ConfigureAwait(false));
        if (!gateway.TryEnter()) throw ApiProblem.Later("Full", gateway.Full);
        try
        {
            await gateway.Streams.RunAsync(call.Credentials, stop => new RoomEventStream(call, room, stop).RunAsync(), call.Context.RequestAborted)
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is OperationCanceledException or IOException or HostException or InvalidDataException && call.Context.Response.HasStarted)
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
        var (claimed, at) = PositionOf(call);
        var (host, user) = (call.Gateway.Host, call.Caller.User);
        var standing = await host.StandingAsync(room, user).ConfigureAwait(false);
        var (access, denied) = AccessRequest.Of(call.Caller, room, standing);
        if (denied is not null) throw new ApiProblem(denied);
        var shared = claimed is { } seq ? await call.Gateway.Relays.SharedAsync(room, seq, at, standing).ConfigureAwait(false) : standing.Head;
        if (stop.IsCancellationRequested || !call.Gateway.TakesClients) throw ApiProblem.Later("Unavailable", "This node cannot serve now; ask again.");

        var after = access.Clamp(shared);
        _response.ContentType = "text/event-stream; charset=utf-8";
        _response.Headers["X-Accel-Buffering"] = "no";
        call.Context.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        await SendAsync("retry: 1000\n\n").ConfigureAwait(false);
        var time = after == claimed ? at : standing.TimeOf(after);
        await SendAsync(shared < claimed ? "rewind" : "ready", after, time, $"{{\"after\":{after}}}").ConfigureAwait(false);

        using var reader = new RoomReader();
        var relay = call.Gateway.Relays.Follow(room, reader);
        host.Connected(user);
        try
        {
            await FollowAsync(reader, relay, access, after).ConfigureAwait(false);
        }
        finally
        {
            host.Disconnected(user);
            relay.Remove(reader);
        }
    }

    /// <summary>A browser that reconnects repeats the URL, so its header comes before the query.</summary>
    private static (long? Seq, long At) PositionOf(ApiCall call) => call.Context.Request.Headers["Last-Event-ID"].ToString().Split('-', 2) switch
    {
        [""] => (call.Input.Number("after"), 0),
        var parts => (ApiInput.NumberOf("Last-Event-ID", parts[0]), parts is [_, var at] ? ApiInput.NumberOf("Last-Event-ID", at) : 0),
    };

    private async Task FollowAsync(RoomReader reader, RoomRelay relay, RoomAccess access, long after)
    {
        while (!relay.IsOutdated)
        {
            using var untilPing = CancellationTokenSource.CreateLinkedTokenSource(stop);
            untilPing.CancelAfter(GatewayLimits.PingEvery);
            try
            {
                await foreach (var item in reader.ReadAsync(relay, after, untilPing.Token).ConfigureAwait(false))
                {
                    await SendAsync("item", item.Seq, item.AtUnixMs, Encoding.UTF8.GetString(ServerFrames.Item(access.Shown(item)))).ConfigureAwait(false);
                    after = item.Seq;
                    if (!access.EndsWith(item, call.Caller.User)) continue;
                    await SendAsync("left", item.Seq, item.AtUnixMs, $"{{\"after\":{after}}}").ConfigureAwait(false);
                    return;
                }
            }
            catch (OperationCanceledException) when (untilPing.IsCancellationRequested && !stop.IsCancellationRequested)
            {
                await SendAsync(": ping\n\n").ConfigureAwait(false);
            }
        }
    }

    /// <summary>The JSON has no line break: the writer escapes those in strings, and data is stored without white space.</summary>
    private Task SendAsync(string name, long seq, long at, string json) => SendAsync($"event: {name}\nid: {seq}-{at}\ndata: {json}\n\n");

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
