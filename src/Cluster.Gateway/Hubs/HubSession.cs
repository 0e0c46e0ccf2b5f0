using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.Gateway;

/// <summary>
/// One connection to the room hub. It counts against the node's connection limit, and is ended for the same reasons as
/// a WebSocket session, such as expiry, sign-out and shutdown. Thread-safe.
/// </summary>
internal sealed class HubSession(ClusterGateway gateway, Credentials credentials, HubCallerContext context)
{
    private readonly CancellationToken _ended = context.CreateEndedToken();
    private HubAttendance? _attendance;
    private int _streams;

    public Subscriber Subscriber { get; } = new(gateway.Subscriptions, credentials.ToCaller());

    public BufferShare Buffers { get; } = gateway.Buffers.NewShare(credentials.User!, context.Break);

    public HubAttendance Attendance =>
        LazyInitializer.EnsureInitialized(ref _attendance, () => new HubAttendance(Subscriber, _ended));

    /// <summary>
    /// Admits a new connection, and stores its session in the context. After a transient failure it closes the
    /// connection, so that the client reconnects.
    /// </summary>
    /// <exception cref="ApiProblem">The connection is rejected permanently.</exception>
    public static async Task OpenAsync(HubCallerContext context, ClusterGateway gateway)
    {
        try
        {
            var credentials = await UserCall.AdmitAsync(context.GetHttpContext()!, gateway).ConfigureAwait(false);
            if (gateway.TryEnterAs(credentials.User!) is { } full)
                throw ApiProblem.Retryable("Full", full);
            var session = new HubSession(gateway, credentials, context);
            context.Items[typeof(HubSession)] = session;
            _ = gateway.Streams.RunAsync(
                new OpenStream(credentials, session.Subscriber, context.Abort),
                session.HoldAsync,
                session._ended
            );
        }
        catch (Exception cause) when (ApiProblem.From(cause) is { Rejection.RetryAfterMs: not null })
        {
            context.CloseForReconnect();
        }
    }

    /// <summary>
    /// Returns the session that <see cref="OpenAsync"/> has stored, or throws if the connection was not admitted.
    /// </summary>
    public static HubSession Of(HubCallerContext context) =>
        context.Items.TryGetValue(typeof(HubSession), out var session)
            ? (HubSession)session!
            : throw ApiProblem.Retryable("Unavailable", "This node cannot serve requests now; connect again.");

    public UserCall NewCall() => new(gateway, credentials);

    /// <summary>Takes a slot for a stream, which must be released with <see cref="LeaveStream"/>.</summary>
    public void EnterStream()
    {
        if (Interlocked.Increment(ref _streams) <= GatewayLimits.RoomsPerSession)
            return;
        LeaveStream();
        throw new ApiProblem(
            "TooManyRooms",
            $"A connection can listen to at most {GatewayLimits.RoomsPerSession} rooms; end a stream first."
        );
    }

    public void LeaveStream() => Interlocked.Decrement(ref _streams);

    /// <summary>
    /// Keeps the user online and holds the connection slot until the client or the gateway ends the connection.
    /// </summary>
    private async Task HoldAsync(CancellationToken end)
    {
        gateway.Host.Presence.Connected(credentials.User!);
        // If the gateway stopped before this connection was registered, the gateway will never cancel the token, so do
        // not wait for it.
        if (!gateway.IsStopped)
            await Task.Delay(Timeout.Infinite, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        gateway.Host.Presence.Disconnected(credentials.User!);
        Buffers.Release();
        gateway.LeaveAs(credentials.User!);
        if (!_ended.IsCancellationRequested)
            context.CloseForReconnect();
    }
}
