using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net.WebSockets;
using ActorCluster.Admin;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Sessions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>All client connections of this node.</summary>
/// <remarks>Thread-safe. When the node stops, every client is sent elsewhere.</remarks>
internal sealed class ClusterGateway : IChatFront, IDisposable
{
    private static readonly TimeSpan GoAwayLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan TickEvery = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<GatewaySession, byte> _sessions = new();
    private readonly SessionsByUser _byUser = new();
    private readonly ConcurrentDictionary<ClientId, GatewaySession> _clients = new();
    private readonly IChatHost _host;
    private readonly IGatewayNode _node;
    private readonly ILogger<ClusterGateway> _log;
    private readonly TimeProvider _time;
    private readonly RoomRelays _rooms;
    private readonly Timer _clock;
    private volatile bool _isStopped;
    private int _connections;
    private int _hasWarnedOfHosts;

    public ClusterGateway(
        IChatHost host,
        IGatewayNode node,
        IServiceProvider services,
        IOptions<ClusterGatewayOptions> options,
        ILogger<ClusterGateway> log,
        TimeProvider? time = null,
        IMediaCalls? media = null,
        IRoomFiles? files = null,
        Meters? meters = null
    )
    {
        meters?.Show("client.connections", "connection", "Clients of this node.", () => _connections);
        meters?.Show("client.limit", "connection", "How many clients this node takes.", () => node.ConnectionsMax);
        meters?.Connections = () => _connections;
        host.RoomsChanged += TellOfRooms;
        host.MarkedRead += TellOfRead;
        (_host, _node, _log, _time) = (host, node, log, time ?? TimeProvider.System);
        if (files is not null)
            Files = new FileDesk(host, files, () => node.Secrets, _time);
        _rooms = new RoomRelays(host, log.RoomsUnreadable);
        host.WentBack += ReadAgain; // After the relays' own handler, so that clients which come back find none of the old ones.
        Tokens = new SessionToken(() => node.Secrets);
        Options = options.Value;
        AccessTokens = new AccessTokens(services, Options);
        DisplayNames = new DisplayNameWriter(host, services.GetService<IClientSessions>(), _time);
        host.UserErased += user =>
        {
            DisplayNames.Forget(user);
            foreach (var (session, _) in _sessions)
                session.Names.Erased(user);
            ProfilesChanged(new HashSet<string> { user });
            foreach (var session in _byUser.Of(user))
                session.EntityStreams?.EndAll(OpenKinds.NotAllowed);
        };
        Dispatcher = new CommandDispatcher(host)
        {
            Media = media,
            ListsRooms = Options.ListsPublicRooms,
            GuestLinks = Options.AllowsGuests ? new GuestLinks(() => node.Secrets, _time) : null,
            Authorizer = RoomPolicyAdapter.AuthorizerOf(services, node),
            Limits = new RateLimits(node.UserMessages, node.RoomMessages, _time),
            Filters = services.GetService<MessageFilters>(),
            Users = services.GetService<UserLookup>(),
        };
        Subscriptions = new SubscriptionServices(Dispatcher, _rooms);
        Kinds = new OpenKinds(services, log);
        _clock = new Timer(_ => Tick(), null, Beat.Until(TickEvery), TickEvery);
    }

    public SessionToken Tokens { get; }

    public ClusterGatewayOptions Options { get; }

    public AccessTokens AccessTokens { get; }

    public DisplayNameWriter DisplayNames { get; }

    public OpenStreams Streams { get; } = new();

    public ResumeGate Resumes { get; } = new(TimeProvider.System);

    public IChatHost Host => _host;

    public RoomRelays Relays => _rooms;

    public SubscriptionServices Subscriptions { get; }

    public OpenKinds Kinds { get; }

    public bool IsStopped => _isStopped;

    public bool TakesClients => !_isStopped && !_node.IsBackEnd && _node.Readiness.IsReady;

    public string NotServing => $"Node {NodeName} cannot serve now; try the next host.";

    public string Full =>
        $"Node {NodeName} has {ConnectionsMax} connections, as many as it takes (Cluster:Limits:Connections); try the next host.";

    /// <summary>For all clients of this node, so that they share its rate limits.</summary>
    public CommandDispatcher Dispatcher { get; }

    /// <summary>Null where there is no store for them.</summary>
    public FileDesk? Files { get; }

    public string NodeName => _node.Name;

    public int Sessions => _sessions.Count;

    public int ConnectionsMax => _node.ConnectionsMax;

    /// <summary>How long the clients of this node should take to come back, should it be gone: two of them a millisecond are borne.</summary>
    public int SpreadMs => Sessions / 2;

    /// <summary>Elapsed time: only differences mean anything.</summary>
    public TimeSpan Now => _time.GetElapsedTime(0);

    public DateTimeOffset UtcNow => _time.GetUtcNow();

    /// <summary>Whether a page of this origin may connect. Programs send no origin; browsers always do, and any page may try with the user's cookies.</summary>
    /// <param name="origin">The request's Origin header, empty for none.</param>
    /// <param name="host">The request's Host header.</param>
    public bool MayConnectFrom(string origin, string host)
    {
        if (origin.Length == 0)
            return true;
        if (!Uri.TryCreate(origin, UriKind.Absolute, out var page))
            return false;
        return page.Authority.Equals(host, StringComparison.OrdinalIgnoreCase)
            || _node.Origins.Any(known => IsSame(page, known))
            || _node.PageUrls.Any(known => IsSame(page, known));
    }

    /// <summary>Takes a place for a connection, to be given back with <see cref="Leave"/>; false when there is none.</summary>
    public bool TryEnter()
    {
        if (Interlocked.Increment(ref _connections) <= ConnectionsMax)
            return true;
        Leave();
        return false;
    }

    public void Leave() => Interlocked.Decrement(ref _connections);

    /// <summary>Serves one WebSocket until it ends.</summary>
    public async Task ServeAsync(WebSocket socket, Handshake handshake)
    {
        var credentials = handshake.Credentials;
        if (!TakesClients)
        {
            await SayByeAsync(socket, "NotServing", NotServing).ConfigureAwait(false);
            return;
        }
        if (credentials.User is null)
        {
            await SayByeAsync(socket, "NoUser", credentials.Fault).ConfigureAwait(false);
            return;
        }
        if (credentials.ExpiresAt <= UtcNow)
        {
            await SayByeAsync(socket, "Expired", "The sign-in has expired; connect again with new credentials.")
                .ConfigureAwait(false);
            return;
        }

        await DisplayNames.NoteAsync(credentials).ConfigureAwait(false);
        var session = new GatewaySession(this, socket, handshake, _log)
        {
            CameByListenUrl = CameByListenUrl(handshake),
        };
        _sessions[session] = 0;
        _byUser.Add(session);
        if (_isStopped)
            await SendAwayAsync(session, "The node stops.").ConfigureAwait(false); // It did not see this one.
        await session.RunAsync().ConfigureAwait(false);
    }

    /// <summary>A client has said hello. An older connection of the same one ends: its socket is dead, or a second client got hold of the token, and becomes one of its own.</summary>
    public void Greeted(ClientId client, GatewaySession session)
    {
        GatewaySession? older = null;
        _clients.AddOrUpdate(client, session, (_, known) =>
        {
            older = known;
            return session;
        });
        if (older is not null)
            _ = older.GoAwayAsync(
                ServerFrames.Bye("BadToken", "Another connection uses this session's token; connect again without it."),
                GoAwayLimit
            );
    }

    public void Ended(GatewaySession session, ClientId client)
    {
        _sessions.TryRemove(session, out _);
        _byUser.Remove(session);
        _clients.TryRemove(KeyValuePair.Create(client, session));
    }

    /// <summary>Where a client may connect, in fail-over order; those of equal rank by age.</summary>
    public ImmutableArray<ChatNode> Hosts(GatewaySession session, bool withSelf) =>
        [
            .. _host
                .Nodes.Select(node =>
                    session.CameByListenUrl && node.Url.Length == 0 ? node with { Url = node.ListenUrl } : node
                )
                .Where(node => node.Url.Length > 0 && (withSelf || node.Name != NodeName))
                .OrderBy(node =>
                    _node.Affinity switch
                    {
                        Affinity.User => HostRanks.For(node.Name, session.User),
                        Affinity.Ip => HostRanks.For(node.Name, $"{session.From?.MapToIPv6()}"),
                        Affinity.None => HostRanks.For(node.Name, session.SignIn.Client.ToString()),
                        _ => HostRanks.InList(node.Name, _node.HostOrder),
                    }
                ),
        ];

    public int Disconnect(string user, string? session)
    {
        var found = _byUser
            .Of(user)
            .Where(open => session is null || open.SignIn.Credentials.Session == session)
            .ToList();
        found.ForEach(open => open.SignOut());
        return found.Count
            + Streams.End(open => open.User == user && (session is null || open.Session == session), isSignOut: true);
    }

    public async Task<int> RecheckAsync(string user)
    {
        var subscribers = _byUser.Of(user).Select(session => session.Subscriber).Concat(Streams.SubscribersOf(user));
        var ofRooms = subscribers.Select(subscriber => subscriber.RecheckAsync());
        var ofEntities = _byUser
            .Of(user)
            .Select(session => session.EntityStreams?.RecheckAsync() ?? Task.FromResult(0));
        return (await Task.WhenAll(ofRooms.Concat(ofEntities)).ConfigureAwait(false)).Sum();
    }

    public void ProfilesChanged(IReadOnlySet<string> users)
    {
        foreach (var (session, _) in _sessions)
            session.Notifications.ProfilesChanged(users);
    }

    public async Task StopAsync(string reason)
    {
        _isStopped = true;
        Streams.End(_ => true);
        if (Files is not null)
            await Files.Transfers.StopAsync().ConfigureAwait(false);
        await Task.WhenAll(_sessions.Keys.Select(s => SendAwayAsync(s, reason))).ConfigureAwait(false);
        _rooms.Dispose();
    }

    public void Dispose()
    {
        _host.RoomsChanged -= TellOfRooms;
        _host.MarkedRead -= TellOfRead;
        _host.WentBack -= ReadAgain;
        _clock.Dispose();
        Files?.Dispose();
        _rooms.Dispose();
    }

    /// <summary>Same host and port; localhost has several names.</summary>
    private static bool IsSame(Uri page, string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var known)
        && page.Port == known.Port
        && (page.Host == known.Host || (page.IsLoopback && known.IsLoopback));

    /// <summary>An address that nobody has configured may be one behind a proxy, so only clients that came by it learn of the others.</summary>
    private bool CameByListenUrl(Handshake handshake)
    {
        var (request, nodes) = (handshake.Context.Request, _host.Nodes);
        if (nodes.FirstOrDefault(node => node.Name == NodeName) is not { Url: "" } self || !handshake.IsDirect)
            return false;
        if (
            Uri.TryCreate($"{request.Scheme}://{request.Host}", UriKind.Absolute, out var used)
            && IsSame(used, self.ListenUrl)
        )
            return true;
        if (
            nodes.Length > 1
            && nodes.All(node => node.Url.Length == 0)
            && Interlocked.Exchange(ref _hasWarnedOfHosts, 1) == 0
        )
            _log.NoFailOver();
        return false;
    }

    private Task SendAwayAsync(GatewaySession session, string reason) =>
        session.GoAwayAsync(ServerFrames.GoAway(reason, Hosts(session, withSelf: false)), GoAwayLimit);

    private void Tick()
    {
        var now = Now;
        var unfit =
            _node.IsStranded ? "This node cannot reach the database or other nodes."
            : _node.IsBackEnd ? "This node is a back end now."
            : null;
        var utcNow = UtcNow;
        var spreadMs = SpreadMs; // Once: counting the sessions takes all locks of their dictionary.
        Streams.End(open => unfit is not null || open.ExpiresAt <= utcNow);
        foreach (var (session, _) in _sessions)
        {
            if (unfit is not null)
                _ = SendAwayAsync(session, unfit);
            try
            {
                session.Tick(now, spreadMs);
            }
            catch (Exception cause)
            {
                _log.SessionFailed(cause, session.User);
            } // On a timer's thread it would end the process, and with it everybody's session.
        }
    }

    /// <summary>Each client says in its next hello what it has seen, and is told how much of that still stands.</summary>
    private void ReadAgain()
    {
        Streams.End(_ => true);
        foreach (var (session, _) in _sessions)
            _ = session.GoAwayAsync(
                ServerFrames.GoAway("The database went back.", Hosts(session, withSelf: true)),
                GoAwayLimit,
                atOnce: true
            );
    }

    private void TellOfRooms(string user)
    {
        foreach (var session in _byUser.Of(user))
            session.RoomList.Changed();
    }

    private void TellOfRead(ReadMark mark)
    {
        foreach (var session in _byUser.Of(mark.User))
            session.RoomList.Read(mark);
    }

    /// <summary>Refuses a connection in a way that a browser can read.</summary>
    public static async Task SayByeAsync(WebSocket socket, string code, string message)
    {
        using var limit = new CancellationTokenSource(GoAwayLimit);
        try
        {
            await socket
                .SendAsync(ServerFrames.Bye(code, message), WebSocketMessageType.Text, true, limit.Token)
                .ConfigureAwait(false);
            await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, code, limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is WebSocketException or OperationCanceledException or IOException)
        {
            socket.Abort(); // It is gone already.
        }
    }
}
