using System.Buffers.Binary;
using System.Net;
using System.Net.WebSockets;
using System.Security.Cryptography;
using ActorCluster.Commands;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>One client connection: reads frames, sends answers and room streams. Holds nothing that a reconnect to another node would miss.</summary>
/// <remarks>The reading loop and the pump that sends are the only ones that touch the socket; everything else leaves work under one short lock.</remarks>
internal sealed partial class GatewaySession : IRoomSubscriber
{
    private const int SpreadStepMs = 50;
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(2);

    private readonly ClusterGateway _gateway;
    private readonly IChatHost _host;
    private readonly RoomRelayDriver _relays;
    private readonly WebSocket _socket;
    private readonly ILogger _log;
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _closed = new();
    private volatile bool _isClosing;
    private TimeSpan _tokenAt;
    private int _badFrames;
    private volatile Caller _caller;
    private volatile Credentials _credentials;
    private ClientId _client;
    private int _spreadMs;
    private readonly string _filesAt;
    private readonly HttpContext _request;
    private readonly ClientNames _names;

    public GatewaySession(ClusterGateway gateway, WebSocket socket, Handshake handshake, ILogger log)
    {
        _gateway = gateway;
        _host = gateway.Host;
        _relays = gateway.Relays;
        _socket = socket;
        _log = log;
        _request = handshake.Context;
        _credentials = handshake.Credentials;
        _filesAt = handshake.FilesAt;
        From = _request.Connection.RemoteIpAddress;
        User = _credentials.User!;
        _caller = new Caller(User, _credentials.Principal) { Guest = _credentials.Guest };
        _names = new ClientNames(User, _host, _caller.Guest is null ? gateway.Dispatcher.Users : null); // It would tell a guest who exists.
        _stays = new StayOrder(_lock);
    }

    public string User { get; }

    public Credentials Credentials => _credentials;

    public IPAddress? From { get; }

    public bool CameByListenUrl { get; init; }

    public ClientId Client => _client;

    private TimeSpan Now => _gateway.Now;

    /// <summary>Serves the connection until it ends; never throws.</summary>
    public async Task RunAsync()
    {
        try
        {
            if (!await GreetAsync().ConfigureAwait(false)) return;
            var hasPresence = _caller.Guest is null;
            if (hasPresence) _host.Connected(User);
            try { await ReadAsync().ConfigureAwait(false); }
            finally { if (hasPresence) _host.Disconnected(User); }
        }
        catch (Exception cause) when (IsOfTheConnection(cause))
        {
            _log.ConnectionBroke(User, cause.Message); // The client comes back with its token; nothing of it is kept here.
        }
        catch (Exception cause)
        {
            _log.SessionFailed(cause, User);
        }
        finally
        {
            await EndAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Tells the client to go to another node and closes; returns when that is sent, or after the limit.</summary>
    /// <param name="frame">The last frame.</param>
    /// <param name="limit">After it the connection is cut.</param>
    /// <param name="atOnce">Answers that wait are dropped: the client asks again on its next connection.</param>
    public async Task GoAwayAsync(byte[] frame, TimeSpan limit, bool atOnce = false)
    {
        Finish(frame, atOnce);
        await _drained.Task.WaitAsync(limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!_drained.Task.IsCompleted) _socket.Abort();
    }

    /// <summary>Closes the connection of a user who may no longer use it: nothing more is sent or carried out.</summary>
    public void Dismiss(string code, string message) => _ = GoAwayAsync(ServerFrames.Bye(code, message), Farewell, atOnce: true);

    /// <summary>Dismisses the connection, and takes its user out of the conferences that it follows: their media would go on without it.</summary>
    public void SignOut(string code = "SignedOut", string message = "This session was ended; sign in again.")
    {
        List<string> conferences;
        lock (_lock) conferences = [.. _rooms.Keys.Where(ConferenceKey.Is)];
        Dismiss(code, message);
        // Should one fail, the conference drops the user when they have been without a connection for long enough.
        foreach (var room in conferences) _ = _host.ExecuteAsync(KeyOf(room)!, new LeaveCommand(User), new CommandId(NewClient(), 1), IRoomHost.Unordered);
    }

    /// <summary>To be called about four times a second: what waits for time alone.</summary>
    public void Tick(TimeSpan now)
    {
        LookAtHeld();
        if (_tokenAt != default && now - _tokenAt >= GatewayLimits.TokenEvery)
        {
            _tokenAt = now;
            Answer(ServerFrames.Token(_gateway.Tokens.Issue(User, _client, _gateway.UtcNow)));
        }
        if (_isClosing) return;
        if (Credentials.ExpiresAt is { } expiry && expiry <= _gateway.UtcNow)
        {
            if (_caller.Guest is null) Dismiss("Expired", "The sign-in has expired; connect again with new credentials.");
            else SignOut("Expired", "This guest link has expired. Ask a host for a new one.");
        }
        if (_tokenAt != default && _gateway.SpreadMs is var spread && Math.Abs(spread - _spreadMs) > Math.Max(SpreadStepMs, _spreadMs / 2)) Answer(ServerFrames.Spread(_spreadMs = spread));
        if (!IsTooSlow(now)) return;
        _log.TooSlow(User);
        _ = GoAwayAsync(ServerFrames.Bye("TooSlow", "The connection takes data too slowly; connect again."), Farewell, atOnce: true);
    }

    private static bool IsOfTheConnection(Exception cause) => cause is WebSocketException or OperationCanceledException or ObjectDisposedException or IOException;

    private async Task<bool> GreetAsync()
    {
        ClientFrame? frame;
        using (var limit = CancellationTokenSource.CreateLinkedTokenSource(_closed.Token))
        {
            limit.CancelAfter(GatewayLimits.HelloWithin);
            frame = Parse(await FrameReader.ReadAsync(_socket, GatewayLimits.HelloBytes, limit.Token).ConfigureAwait(false), GatewayLimits.HelloBytes);
            if (frame is null) return false;
        }
        if (frame is not ClientFrame.Hello hello)
            return Refuse("BadFrame", frame is ClientFrame.Bad bad ? bad.Why : "The first frame must be hello.");
        if (hello.Version != 1)
            return Refuse("BadVersion", $"This server speaks version 1, not {hello.Version}; update the client.");
        if (hello.Rooms.Length > GatewayLimits.RoomsPerSession || hello.Rooms.Any(r => KeyOf(r.Room) is null))
            return Refuse("BadFrame", $"hello: rooms names more than {GatewayLimits.RoomsPerSession} rooms, or one whose name is not 1 to {GatewayLimits.RoomNameCharacters} characters.");
        if (hello.Rooms.Select(resumed => UnlessForGuest("join", resumed.Room)).FirstOrDefault(rejection => rejection is not null) is { } foreign)
            return Refuse("BadFrame", $"hello: {foreign.Message}");
        var now = _gateway.UtcNow;
        if (hello.Token is null) _client = NewClient();
        else if (_gateway.Tokens.Check(hello.Token, User, now, out var reason) is { } known) _client = known;
        else return Refuse("BadToken", reason);
        _gateway.Greeted(_client, this);
        (_tokenAt, _spreadMs) = (Now, _gateway.SpreadMs);
        Answer(ServerFrames.Welcome(
            _client.ToString(), _gateway.Tokens.Issue(User, _client, now), resumed: hello.Token is not null, _gateway.NodeName, User, _spreadMs,
            _gateway.Hosts(this, withSelf: true), _caller.Guest is null ? Credentials.ExpiresAt - now : null)); // A guest has nothing to renew.
        foreach (var room in hello.Rooms) Resume(room);
        return true;
    }

    private string? KeyOf(string room) => _names.KeyOf(room);

    private Rejection? UnlessForGuest(string command, string? room) =>
        _caller.Guest is { } link ? Guests.Check(link, command, room is null ? null : KeyOf(room)) : null;

    private static ClientId NewClient()
    {
        Span<byte> bits = stackalloc byte[16];
        RandomNumberGenerator.Fill(bits);
        return new ClientId(BinaryPrimitives.ReadUInt128BigEndian(bits));
    }

    private async Task ReadAsync()
    {
        while (!_isClosing)
        {
            await UntilRoomyAsync().ConfigureAwait(false);
            var received = await FrameReader.ReadAsync(_socket, GatewayLimits.FrameBytes, _closed.Token).ConfigureAwait(false);
            switch (Parse(received, GatewayLimits.FrameBytes))
            {
                case null:
                case not null when _isClosing:
                    return;
                case ClientFrame.Command asked when UnlessForGuest(asked.Name, asked.Room) is { } rejection:
                    Reject(asked, rejection);
                    break;
                case ClientFrame.Command { Name: "renew" } renewal:
                    Answer(await RenewAsync(renewal).ConfigureAwait(false));
                    break;
                case ClientFrame.Command named when _names.NeedsDirectory(named):
                    await ResolveAsync(named).ConfigureAwait(false); // Nothing else is read meanwhile, which keeps the commands in order.
                    break;
                case ClientFrame.Command command:
                    Execute(command);
                    break;
                case ClientFrame.BadCommand bad:
                    if (bad.Prev is { } prev) NoteRefused(bad.Id, prev);
                    Answer(ServerFrames.Error(bad.Id, bad.Code, bad.Why, retry: false));
                    break;
                case ClientFrame.Bad bad:
                    if (!MayGoOn(bad.Why)) return;
                    break;
                default:
                    if (!MayGoOn("A second hello; the connection has one already.")) return;
                    break;
            }
        }
    }

    /// <summary>Null when the client closes or has sent too much.</summary>
    private ClientFrame? Parse(ReceivedFrame? received, int max)
    {
        using var frame = received;
        if (frame is null) return null;
        if (frame != ReceivedFrame.TooLong) return ClientFrame.Parse(frame.Memory);
        Refuse("FrameTooLong", $"A frame may have {max} bytes; this one is longer. Split the work into smaller commands.");
        return null;
    }

    /// <summary>Replaces the connection's credentials, and returns the answer.</summary>
    private async Task<byte[]> RenewAsync(ClientFrame.Command command)
    {
        Credentials? renewed;
        try
        {
            renewed = await _gateway.AccessTokens.RenewAsync(_request, command.Fields.AccessToken).WaitAsync(_closed.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (!_closed.IsCancellationRequested)
        {
            _log.RenewalFailed(User, cause.GetType().Name); // Its message might quote the token.
            return ServerFrames.Error(command.Id, "Unavailable", "The token could not be checked; ask again.", retry: true, afterMs: 1_000);
        }
        var left = renewed?.ExpiresAt - _gateway.UtcNow;
        if (renewed?.User is null || left <= TimeSpan.Zero)
            return ServerFrames.Error(command.Id, "NoUser", "The access token was not accepted: it has expired, or is not for this server.", retry: false);
        if (renewed.User != User) return ServerFrames.Error(command.Id, "OtherUser", $"The access token is not of {User}.", retry: false);
        _credentials = renewed;
        _caller = new Caller(User, renewed.Principal);
        await _gateway.DisplayNames.NoteAsync(renewed).ConfigureAwait(false);
        return ServerFrames.Ok(command.Id, w => ServerFrames.WriteExpiry(w, left));
    }

    private bool MayGoOn(string why)
    {
        if (++_badFrames >= GatewayLimits.BadFrames) return Refuse("BadFrame", $"{GatewayLimits.BadFrames} frames were not understood, the last: {why}");
        Answer(ServerFrames.Error(0, "BadFrame", why, retry: false));
        return true;
    }

    private bool Refuse(string code, string message)
    {
        Finish(ServerFrames.Bye(code, message));
        return false;
    }

    private async Task EndAsync()
    {
        lock (_lock) _isClosing = true;
        Wake();
        await _drained.Task.WaitAsync(Farewell).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            if (_socket.State == WebSocketState.CloseSent) await FrameReader.DiscardAsync(_socket, Farewell).ConfigureAwait(false);
        }
        catch (Exception cause) when (IsOfTheConnection(cause))
        {
            _log.ConnectionBroke(User, cause.Message);
        }
        await _closed.CancelAsync().ConfigureAwait(false);
        UnfollowAll();
        _host.Watch(this, []);
        _gateway.Ended(this, _client);
    }
}
