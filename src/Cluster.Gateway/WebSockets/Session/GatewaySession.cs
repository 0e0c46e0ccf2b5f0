using System.Net;
using System.Net.WebSockets;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>
/// One WebSocket connection. It owns the connection's components and controls their lifetime. All its state can be
/// rebuilt from the client's hello frame, so the client can reconnect to any node.
/// </summary>
/// <remarks>
/// Only the reader and the writer use the socket. The other components queue work for them under one briefly held lock.
/// </remarks>
internal sealed class GatewaySession
{
    /// <summary>How long each step of closing may take.</summary>
    public static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(2);

    private readonly WebSocket _socket;
    private readonly PingStream? _stream;
    private readonly CancellationTokenSource _closed = new();
    private SessionPages? _pages;
    private volatile SessionEntities? _entities;

    public GatewaySession(ClusterGateway gateway, WebSocket socket, Handshake handshake, ILogger log)
    {
        var credentials = handshake.Credentials;
        _socket = socket;
        _stream = handshake.Context.Features.Get<SocketUpgrade>()?.Stream;
        Gateway = gateway;
        Log = log;
        Request = handshake.Context;
        FileUrlPrefix = handshake.FileUrlPrefix;
        RemoteAddress = Request.Connection.RemoteIpAddress;
        Subscriber = new Subscriber(gateway.Subscriptions, credentials.ToCaller());

        // Guests get no user directory, because it would reveal which users exist.
        var isGuest = credentials.Guest is not null;
        Names = new ClientNames(
            User,
            gateway.Host,
            isGuest ? null : gateway.Dispatcher.Users,
            isGuest ? null : gateway.MistakenNames
        )
        {
            OnPinned = () => SignIn!.SendToken(),
        };
        Buffers = gateway.Buffers.NewShare(User, Abort);
        Writer = new SessionWriter(this, socket, _closed);
        SignIn = new SessionSignIn(this, credentials);
        Subscriptions = new SessionSubscriptions(this);
        Notifications = new SessionNotifications(this);
        Presence = new SessionPresence(this);
        OwnPresence = new OwnPresence(this);
        RoomList = new SessionRoomList(this);
        Commands = new SessionCommands(this);
    }

    public ClusterGateway Gateway { get; }

    public ILogger Log { get; }

    /// <summary>The request that opened the socket. It lasts as long as the connection.</summary>
    public HttpContext Request { get; }

    /// <inheritdoc cref="Handshake.FileUrlPrefix" />
    public string FileUrlPrefix { get; }

    public IPAddress? RemoteAddress { get; }

    /// <summary>
    /// True if the client connected directly to the address on which this node's web server listens, without a proxy.
    /// Only such a client is told the listen addresses of the other nodes.
    /// </summary>
    public bool CameByListenUrl { get; init; }

    /// <summary>
    /// Guards both the writer's queues and the subscriptions, so that a state change and the queuing of its frame are
    /// atomic.
    /// </summary>
    public Lock Lock { get; } = new();

    public Subscriber Subscriber { get; }

    public ClientNames Names { get; }

    public BufferShare Buffers { get; }

    public SessionWriter Writer { get; }

    public SilenceWatch Silence { get; } = new();

    public SessionSignIn SignIn { get; }

    public SessionSubscriptions Subscriptions { get; }

    public SessionNotifications Notifications { get; }

    public SessionPresence Presence { get; }

    public OwnPresence OwnPresence { get; }

    public SessionRoomList RoomList { get; }

    public SessionCommands Commands { get; }

    /// <summary>
    /// Runs the queries with large replies. It is created on first use, because most connections are idle.
    /// </summary>
    public SessionPages Pages
    {
        get
        {
            lock (Lock)
                return _pages ??= new SessionPages(this);
        }
    }

    /// <summary>Runs the commands for the application's entities. It is created on first use.</summary>
    public SessionEntities Entities
    {
        get
        {
            lock (Lock)
                return _entities ??= new SessionEntities(this);
        }
    }

    /// <summary>The entity subscriptions; null if the connection has never used an entity.</summary>
    public EntityStreams? EntityStreams => _entities?.Streams;

    public string User => Subscriber.User;

    public Caller Caller => Subscriber.Caller;

    public CancellationToken Closed => _closed.Token;

    public TimeSpan Now => Gateway.Now;

    public static bool IsConnectionFailure(Exception cause) =>
        cause is WebSocketException or OperationCanceledException or ObjectDisposedException or IOException;

    /// <summary>Serves the connection until it ends; never throws.</summary>
    public async Task RunAsync()
    {
        try
        {
            var reader = new SessionReader(this, _socket);
            if (await reader.ReadHelloAsync().ConfigureAwait(false) is not { } hello)
                return;
            RoomList.WantsReads = hello.WantsReads;
            if (!SignIn.TryWelcome(hello))
                return;
            Subscriptions.Resumes.Begin(hello.Rooms);
            OwnPresence.Begin(hello.BecomesInvisible);
            try
            {
                await reader.ReadCommandsAsync().ConfigureAwait(false);
            }
            finally
            {
                OwnPresence.End();
            }
        }
        catch (Exception cause) when (IsConnectionFailure(cause))
        {
            // There is no state to save, because the client reconnects with its session token.
            Log.ConnectionBroke(User, cause.Message);
        }
        catch (Exception cause)
        {
            Log.SessionFailed(cause, User);
        }
        finally
        {
            await EndAsync().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Sends a last frame and closes the connection. Returns when the frame is sent, or after the timeout.
    /// </summary>
    /// <param name="frame">The last frame.</param>
    /// <param name="timeout">The time after which the connection is aborted.</param>
    /// <param name="dropQueued">
    /// True to drop the queued replies. The client retries those commands on its next connection.
    /// </param>
    public async Task GoAwayAsync(byte[] frame, TimeSpan timeout, bool dropQueued = false)
    {
        Writer.Finish(frame, dropQueued);
        await Writer.Drained.WaitAsync(timeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!Writer.Drained.IsCompleted)
            _socket.Abort();
    }

    /// <summary>
    /// Closes the connection with a <c>bye</c> frame. No queued frame is sent, and no further command is executed.
    /// </summary>
    public void Disconnect(string code, string message) =>
        _ = GoAwayAsync(ServerFrames.Bye(code, message), CloseTimeout, dropQueued: true);

    /// <inheritdoc cref="Subscriber.SignOut" />
    public void SignOut(string code = "SignedOut", string message = "This session was ended; sign in again.") =>
        Subscriber.SignOut(() => Disconnect(code, message));

    /// <summary>Sends the delayed frames that are due.</summary>
    public void Tick(TimeSpan now)
    {
        Subscriptions.WakeTimedStreams();
        RoomList.Tick(now);
    }

    /// <summary>Checks the client's silence, sign-in and speed. Call it once a second.</summary>
    public void Check(TimeSpan now, int spreadMs)
    {
        WatchSilence();
        if (Writer.IsClosing)
            return;
        SignIn.Tick(now, spreadMs);
        Presence.Tick();
        OwnPresence.Tick(now);
        if (!Writer.IsTooSlow(now))
            return;
        Log.TooSlow(User);
        Disconnect("TooSlow", "The client is reading from this connection too slowly; connect again.");
    }

    public ValueTask<Result<T>> DispatchAsync<T>(Request<T> request) =>
        Gateway.Dispatcher.DispatchAsync(Caller, request);

    /// <summary>Returns a rejection if the user is a guest who may not send this command; otherwise null.</summary>
    public Rejection? CheckGuestAccess(string command, string? room) =>
        Caller.Guest is { } link ? Guests.Check(link, command, room is null ? null : Names.KeyOf(room)) : null;

    private void WatchSilence()
    {
        switch (_stream is null ? SilenceStep.None : Silence.Tick(_stream.TakeReceived()))
        {
            case SilenceStep.Ping:
                Writer.Ping();
                if (Silence.ChecksItsLink)
                    SignIn.RepeatAdvice();
                break;
            case SilenceStep.Abort:
                Log.ConnectionBroke(User, "The client has not answered a ping.");
                Abort();
                break;
        }
    }

    private void Abort()
    {
        Writer.Discard();
        _socket.Abort();
        _ = _closed.CancelAsync();
    }

    private async Task EndAsync()
    {
        Writer.Close();
        await Writer.Drained.WaitAsync(CloseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            if (_socket.State == WebSocketState.CloseSent)
                await FrameReader.DiscardAsync(_socket, CloseTimeout).ConfigureAwait(false);
        }
        catch (Exception cause) when (IsConnectionFailure(cause))
        {
            Log.ConnectionBroke(User, cause.Message);
        }

        await _closed.CancelAsync().ConfigureAwait(false);
        Buffers.Release();
        Subscriptions.CloseAll();

        Presence.Close();
        Gateway.Unregister(this, SignIn.Client);
    }
}
