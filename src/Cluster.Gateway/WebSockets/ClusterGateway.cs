using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net.WebSockets;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Sessions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Tracks all client connections of this node, and holds the services that they share.</summary>
/// <remarks>Thread-safe. When the node stops, every client is told to reconnect to another node.</remarks>
internal sealed class ClusterGateway : IClientTransport, IDisposable
{
    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<GatewaySession, byte> _sessions = new();
    private readonly SessionsByUser _byUser = new();
    private readonly ConcurrentDictionary<ClientId, GatewaySession> _clients = new();
    private readonly IChatHost _host;
    private readonly IGatewayNode _node;
    private readonly ILogger<ClusterGateway> _log;
    private readonly TimeProvider _time;
    private readonly RoomFanouts _fanouts;
    private readonly BlockerCache _blockers;
    private readonly DisplayNameWriter _displayNames;
    private readonly ConcurrencyLimiter _userSlots;
    private readonly string _userFullMessage;
    private readonly NoticePolicy? _notices;
    private readonly Timer _tickTimer;
    private volatile bool _isStopped;
    private int _connections;
    private uint _ticks;
    private int _hasWarnedOfNoFailover;
    private int _hasWarnedOfDroppedUpgrade;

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
        meters?.ObserveCount(Metrics.ClientConnections, () => _connections);
        meters?.ObserveCount(Metrics.ClientLimit, () => node.ConnectionsMax);
        meters?.Connections = () => _connections;
        _blockers = new BlockerCache(host.Store, log.SessionFailed);
        host.RoomsChanged += NotifyRoomListChanged;
        host.MarkedRead += NotifyReadPosition;
        _host = host;
        _node = node;
        _log = log;
        _time = time ?? TimeProvider.System;
        if (files is not null)
            Files = new FileUrlService(host, files, () => node.Secrets, _time);
        _fanouts = new RoomFanouts(host, log.RoomsUnreadable);

        // The fanouts (the node's shared room subscriptions) handle this event too, by discarding their cached events.
        // Add this handler after theirs, so that reconnecting clients do not find an outdated cache.
        host.CommitsLost += ReconnectAllClients;
        _userSlots = new(perUser: node.UserConnections > 0 ? node.UserConnections : int.MaxValue, total: int.MaxValue);
        _userFullMessage =
            $"This user has {node.UserConnections} connections to this node, which is the limit "
            + "(Cluster:Limits:UserConnections); close some, or try the next host.";
        Buffers = new(node.BufferedBytesMax, log.BuffersFull, TimeProvider.System);
        Tokens = new SessionToken(() => node.Secrets);
        Options = options.Value;
        AccessTokens = new AccessTokens(services, Options);
        Dispatcher = new CommandDispatcher(host)
        {
            Media = media,
            ListsRooms = Options.ListsPublicRooms,
            GuestLinks = Options.AllowsGuests ? new GuestLinks(() => node.Secrets, _time) : null,
            Authorizer = RoomPolicyAdapter.CreateAuthorizer(services, node),
            Limits = new RateLimits(node.UserMessages, node.RoomMessages, _time),
            OpenMessages = new OpenMessageLimits(node.UserOpenMessages, node.BufferedBytesMax, _time),
            Filters = services.GetService<MessageFilters>(),
            Users = services.GetService<UserLookup>(),
        };
        MistakenNames = Dispatcher.Users is null ? new(host, Dispatcher, Options, _time) : null;
        IdSource = new UserIdSource(host);
        _displayNames = new DisplayNameWriter(host, Dispatcher, services.GetService<IClientSessions>(), _time);
        if (Dispatcher.Authorizer is not null && services.GetService<NoticePolicy>() is { IsAsked: true } notices)
            _notices = notices;
        host.UserErased += user =>
        {
            _displayNames.Forget(user);
            _notices?.Forget(user);
            foreach (var (session, _) in _sessions)
                session.Names.NoteUserErased(user);
            ProfilesChanged(new HashSet<string> { user });
            foreach (var session in _byUser.Find(user))
                session.EntityStreams?.EndAll(ExposedKinds.NotAllowed);
        };
        Subscriptions = new SubscriptionServices(Dispatcher, _fanouts, _blockers);
        Reviews = new PolicyReviews(ReviewedConnections, log);
        Kinds = new ExposedKinds(services, log);
        _tickTimer = new Timer(
            _ => Tick(),
            null,
            TimerAlignment.UntilNextTick(GatewayLimits.TickEvery),
            GatewayLimits.TickEvery
        );
    }

    public SessionToken Tokens { get; }

    public ClusterGatewayOptions Options { get; }

    public AccessTokens AccessTokens { get; }

    public UserIdSource IdSource { get; }

    public PolicyReviews Reviews { get; }

    public BufferBudget Buffers { get; }

    public OpenStreams Streams { get; } = new();

    public NodeChanges NodeChanges { get; } = new();

    public ResumeGate Resumes { get; } = new(TimeProvider.System);

    public IChatHost Host => _host;

    public RoomFanouts Fanouts => _fanouts;

    public SubscriptionServices Subscriptions { get; }

    public ExposedKinds Kinds { get; }

    public bool IsStopped => _isStopped;

    public bool AcceptsClients => !_isStopped && !_node.IsBackEnd && _node.Readiness.IsReady;

    /// <summary>The error message for clients while this node does not accept them.</summary>
    public string NotServingMessage => $"Node {NodeName} cannot serve requests now; try the next host.";

    /// <summary>The error message for clients while this node is at its connection limit.</summary>
    public string FullMessage =>
        $"Node {NodeName} has {ConnectionsMax} connections, which is its limit (Cluster:Limits:Connections); "
        + "try the next host.";

    /// <summary>The dispatcher for all clients of this node, which therefore share its rate limits.</summary>
    public CommandDispatcher Dispatcher { get; }

    /// <summary>Null if the application has a user directory.</summary>
    public MistakenNames? MistakenNames { get; }

    /// <summary>Serves uploads and downloads; null if the node has no file store.</summary>
    public FileUrlService? Files { get; }

    public string NodeName => _node.Name;

    public int SessionCount => _sessions.Count;

    public int ConnectionsMax => _node.ConnectionsMax;

    /// <summary>
    /// The period, in milliseconds, over which this node's clients should spread their reconnects if it fails. It
    /// assumes that the other nodes can handle two reconnects per millisecond.
    /// </summary>
    public int SpreadMs => SessionCount / 2;

    /// <summary>The monotonic time. Only differences between two values are meaningful.</summary>
    public TimeSpan Now => _time.GetElapsedTime(0);

    public DateTimeOffset UtcNow => _time.GetUtcNow();

    /// <summary>Returns true if a page of the given origin may connect.</summary>
    /// <remarks>
    /// Browsers always send an origin, and any page can try to connect with the user's cookies. Other programs send
    /// none, and are allowed.
    /// </remarks>
    /// <param name="origin">The request's Origin header, empty for none.</param>
    /// <param name="host">The request's Host header.</param>
    public bool MayConnectFrom(string origin, string host)
    {
        if (origin.Length == 0)
            return true;
        if (!Uri.TryCreate(origin, UriKind.Absolute, out var page))
            return false;
        return PageOrigin.IsAt(origin, host)
            || _node.Origins.Any(known => HasSameHostAndPort(page, known))
            || _node.PageUrls.Any(known => HasSameHostAndPort(page, known));
    }

    /// <summary>
    /// Takes a connection slot, which must be released with <see cref="Leave"/>. Returns false if none is free.
    /// </summary>
    public bool TryEnter()
    {
        if (Interlocked.Increment(ref _connections) <= ConnectionsMax)
            return true;
        Leave();
        return false;
    }

    public void Leave() => Interlocked.Decrement(ref _connections);

    /// <summary>
    /// Takes a slot of the node and one of the user, which must be released with <see cref="LeaveAs"/>. Returns why
    /// there is none; otherwise null.
    /// </summary>
    public string? TryEnterAs(string user)
    {
        if (!TryEnter())
            return FullMessage;
        var full = TryEnterUser(user);
        if (full is not null)
            Leave();
        return full;
    }

    public void LeaveAs(string user)
    {
        _userSlots.Leave(user);
        Leave();
    }

    /// <summary>Serves one WebSocket until it ends.</summary>
    public async Task ServeAsync(WebSocket socket, Handshake handshake)
    {
        var credentials = handshake.Credentials;
        if (!AcceptsClients)
        {
            await RejectAsync(socket, "NotServing", NotServingMessage).ConfigureAwait(false);
            return;
        }
        if (credentials.User is null)
        {
            await RejectAsync(socket, "NoUser", credentials.Error).ConfigureAwait(false);
            return;
        }
        if (await IdSource.CheckAsync(credentials).ConfigureAwait(false) is { } otherSource)
        {
            await RejectAsync(socket, "NoUser", otherSource).ConfigureAwait(false);
            return;
        }
        if (credentials.ExpiresAt <= UtcNow)
        {
            await RejectAsync(socket, "Expired", "The sign-in has expired; connect again with new credentials.")
                .ConfigureAwait(false);
            return;
        }

        if (TryEnterUser(credentials.User) is { } full)
        {
            await RejectAsync(socket, "Full", full).ConfigureAwait(false);
            return;
        }

        try
        {
            await RunSessionAsync(socket, handshake).ConfigureAwait(false);
        }
        finally
        {
            _userSlots.Leave(credentials.User);
        }
    }

    /// <summary>Stores what others need of a user's sign-in: the display name, and the claims for notices.</summary>
    public Task StoreSignInAsync(Credentials credentials) =>
        _notices is null
            ? _displayNames.StoreAsync(credentials)
            : Task.WhenAll(_displayNames.StoreAsync(credentials), _notices.StoreAsync(credentials));

    /// <summary>Takes a slot of the user. Returns why there is none; otherwise null.</summary>
    private string? TryEnterUser(string user)
    {
        if (Buffers.IsPaused(user))
            return BufferBudget.PauseMessage;
        return _userSlots.TryEnter(user) ? null : _userFullMessage;
    }

    private async Task RunSessionAsync(WebSocket socket, Handshake handshake)
    {
        await StoreSignInAsync(handshake.Credentials).ConfigureAwait(false);
        var session = new GatewaySession(this, socket, handshake, _log)
        {
            CameByListenUrl = CameByListenUrl(handshake),
        };
        _sessions[session] = 0;
        _byUser.Add(session);

        // StopAsync may have run before this session was added.
        if (_isStopped)
            await RedirectAsync(session, "The node is stopping.").ConfigureAwait(false);
        await session.RunAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Registers a session under its client id after the hello, and closes any older connection with that id.
    /// </summary>
    /// <remarks>
    /// Either the older connection is dead, or two clients share a session token. In the second case, the client of the
    /// older connection reconnects without the token, and gets a new id.
    /// </remarks>
    public void RegisterClient(ClientId client, GatewaySession session)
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
                s_closeTimeout
            );
    }

    public void Unregister(GatewaySession session, ClientId client)
    {
        _sessions.TryRemove(session, out _);
        _byUser.Remove(session);
        _clients.TryRemove(KeyValuePair.Create(client, session));
    }

    /// <summary>
    /// Returns the nodes that a client may connect to, in failover order. Nodes of equal rank are ordered by age. This
    /// node is included only if <paramref name="withSelf"/> is true.
    /// </summary>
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
                        Affinity.User => HostRanks.ByHash(node.Name, session.User),
                        Affinity.Ip => HostRanks.ByHash(node.Name, $"{session.RemoteAddress?.MapToIPv6()}"),
                        Affinity.None => HostRanks.ByHash(node.Name, session.SignIn.Client.ToString()),
                        _ => HostRanks.InList(node.Name, _node.HostOrder),
                    }
                ),
        ];

    /// <summary>Returns the credentials of all connections, of every transport.</summary>
    public IEnumerable<Credentials> OpenCredentials() =>
        _sessions.Select(open => open.Key.SignIn.Credentials).Concat(Streams.Credentials);

    public int Disconnect(string user, string? session) =>
        SignOut(user, open => session is null || open.Session == session);

    /// <summary>Closes those connections of a user whose credentials match, and returns their number.</summary>
    public int SignOut(string user, Func<Credentials, bool> matches)
    {
        var found = _byUser.Find(user).Where(open => matches(open.SignIn.Credentials)).ToList();
        found.ForEach(open => open.SignOut());
        return found.Count + Streams.End(open => open.User == user && matches(open), isSignOut: true);
    }

    public async Task<int> RecheckAsync(string user)
    {
        var subscribers = _byUser.Find(user).Select(session => session.Subscriber).Concat(Streams.SubscribersOf(user));
        var roomRechecks = subscribers.Select(subscriber => subscriber.RecheckAsync());
        var entityRechecks = _byUser
            .Find(user)
            .Select(session => session.EntityStreams?.RecheckAsync() ?? Task.FromResult(0));
        return (await Task.WhenAll(roomRechecks.Concat(entityRechecks)).ConfigureAwait(false)).Sum();
    }

    public void ProfilesChanged(IReadOnlySet<string> users)
    {
        foreach (var user in users)
            Dispatcher.Users?.Forget(user);
        foreach (var (session, _) in _sessions)
            session.Notifications.ProfilesChanged(users);
    }

    public async Task StopAsync(string reason)
    {
        _isStopped = true;
        Streams.End(_ => true);
        if (Files is not null)
            await Files.Transfers.StopAsync().ConfigureAwait(false);
        await Task.WhenAll(_sessions.Keys.Select(s => RedirectAsync(s, reason))).ConfigureAwait(false);
        _fanouts.Dispose();
    }

    public void Dispose()
    {
        _host.RoomsChanged -= NotifyRoomListChanged;
        _host.MarkedRead -= NotifyReadPosition;
        _host.CommitsLost -= ReconnectAllClients;
        _tickTimer.Dispose();
        Files?.Dispose();
        _fanouts.Dispose();
    }

    /// <summary>
    /// Returns true if both URLs have the same host and port. All loopback names count as the same host.
    /// </summary>
    private static bool HasSameHostAndPort(Uri page, string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var known)
        && page.Port == known.Port
        && (page.IdnHost == known.IdnHost || (page.IsLoopback && known.IsLoopback));

    /// <summary>
    /// Returns true if this node has no configured client URL and the client connected directly to its listen URL, the
    /// address on which its web server listens.
    /// </summary>
    /// <remarks>
    /// Clients behind a proxy may be unable to reach listen URLs, so only clients that connected directly are told the
    /// listen URLs of the other nodes.
    /// </remarks>
    private bool CameByListenUrl(Handshake handshake)
    {
        var request = handshake.Context.Request;
        var nodes = _host.Nodes;
        if (nodes.FirstOrDefault(node => node.Name == NodeName) is not { Url: "" } self || !handshake.IsDirect)
            return false;
        if (
            Uri.TryCreate($"{request.Scheme}://{request.Host}", UriKind.Absolute, out var used)
            && HasSameHostAndPort(used, self.ListenUrl)
        )
            return true;
        if (
            nodes.Length > 1
            && nodes.All(node => node.Url.Length == 0)
            && Interlocked.Exchange(ref _hasWarnedOfNoFailover, 1) == 0
        )
            _log.NoFailOver();
        return false;
    }

    public void WarnOfDroppedUpgrade()
    {
        if (Interlocked.Exchange(ref _hasWarnedOfDroppedUpgrade, 1) == 0)
            _log.UpgradeDropped();
    }

    private Task RedirectAsync(GatewaySession session, string reason) =>
        session.GoAwayAsync(ServerFrames.GoAway(reason, Hosts(session, withSelf: false)), s_closeTimeout);

    /// <summary>Does the timed work of all connections.</summary>
    public void Tick()
    {
        var now = Now;
        var unavailableReason =
            _node.IsStranded ? "This node cannot reach the database or other nodes."
            : _node.IsBackEnd ? "This node was switched to back-end mode, and accepts no clients."
            : null;
        var utcNow = UtcNow;

        // Read SpreadMs only once per tick, because counting the sessions takes all locks of the dictionary.
        var spreadMs = SpreadMs;
        Streams.End(open => unavailableReason is not null || open.ExpiresAt <= utcNow);
        var hasLostNode = NodeChanges.Observe(_host.Nodes);
        var reloadAt = now + NodeChanges.FirstReloadAfter;
        var isCheckDue = Interlocked.Increment(ref _ticks) % GatewayLimits.TicksPerCheck == 0;
        if (isCheckDue)
            Reviews.Tick();
        foreach (var (session, _) in _sessions)
        {
            if (hasLostNode && session.SignIn.IsWelcomed)
                session.RoomList.RequestReloadBy(reloadAt += NodeChanges.ReloadSpacing);
            if (unavailableReason is not null)
                _ = RedirectAsync(session, unavailableReason);
            try
            {
                session.Tick(now);
                if (isCheckDue)
                    session.Check(now, spreadMs);
            }
            catch (Exception cause)
            {
                // An unhandled exception on a timer thread would end the process, and all sessions with it.
                _log.SessionFailed(cause, session.User);
            }
        }
    }

    /// <summary>
    /// Makes all clients reconnect after the database has reverted to an earlier state. Each client sends its positions
    /// in its next hello, and learns which of its items are still valid.
    /// </summary>
    private void ReconnectAllClients()
    {
        Streams.End(_ => true);
        foreach (var (session, _) in _sessions)
            _ = session.GoAwayAsync(
                ServerFrames.GoAway("The database reverted to an earlier state.", Hosts(session, withSelf: true)),
                s_closeTimeout,
                dropQueued: true
            );
    }

    private IEnumerable<ReviewedConnection> ReviewedConnections() =>
        _sessions
            .Select(open => new ReviewedConnection(open.Key.Subscriber, open.Key.EntityStreams))
            .Concat(Streams.Subscribers.Select(subscriber => new ReviewedConnection(subscriber)));

    private void NotifyRoomListChanged(string user)
    {
        _blockers.Forget(user);
        foreach (var session in _byUser.Find(user))
        {
            session.RoomList.OnListChanged();
            session.Presence.OnBlocksChanged();
        }
    }

    private void NotifyReadPosition(ReadPositionUpdate position)
    {
        foreach (var session in _byUser.Find(position.User))
            session.RoomList.OnReadPositionChanged(position);
    }

    /// <summary>Rejects a connection with a <c>bye</c> frame, which a browser can read, and closes it.</summary>
    public static async Task RejectAsync(WebSocket socket, string code, string message)
    {
        using var timeout = new CancellationTokenSource(s_closeTimeout);
        try
        {
            await socket
                .SendAsync(ServerFrames.Bye(code, message), WebSocketMessageType.Text, true, timeout.Token)
                .ConfigureAwait(false);
            await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, code, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is WebSocketException or OperationCanceledException or IOException)
        {
            socket.Abort(); // The connection is already broken.
        }
    }
}
