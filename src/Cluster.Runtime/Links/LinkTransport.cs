using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote;
using Akka.Remote.Transport;

namespace ActorCluster.Links;

/// <summary>
/// An Akka.Remote transport on .NET sockets. It replaces DotNetty and keeps its addresses and frames, but can also
/// reach a node through an intermediate node.
/// </summary>
internal sealed class LinkTransport : Transport
{
    /// <summary>The maximum number of inbound connections that have not completed the TLS handshake yet.</summary>
    private const int HandshakesMax = 1_000;

    /// <summary>The allowance for the envelope that Akka.Remote adds after it has checked a message's size.</summary>
    private const int EnvelopeBytes = 16;

    private static readonly TimeSpan AcceptRetryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan WarningInterval = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<Link, Task> _links = new(ReferenceEqualityComparer.Instance);
    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _handshakeSlots = new(HandshakesMax);
    private readonly LinkRoutes _routes;
    private readonly Connector _connector;
    private readonly DialOwners _owners;
    private TcpListener? _listener;
    private Address _self = Address.AllSystems;
    private long _nextWarningAt;

    public LinkTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "ssl.tcp";
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size", null)!.Value;
        _routes = system.Settings.Setup.Get<LinkRoutes>().Value;
        _connector = new Connector(
            _routes.Secret,
            MaximumPayloadBytes + EnvelopeBytes,
            config.GetBoolean("dns-use-ipv6") ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork
        );
        Dialler = new Dialler(_connector, _routes, _stop.Token);
        _owners = new DialOwners(((ExtendedActorSystem)system).Provider);
        system.EventStream.Subscribe(_owners, typeof(DisassociatedEvent));
        _routes.Transport = this;
    }

    public Dialler Dialler { get; }

    public IEnumerable<Link> Links => _links.Keys;

    public override bool IsResponsibleFor(Address remote) => true;

    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var host = Config.GetString("hostname");
        _listener = new TcpListener(
            host.Length == 0 ? IPAddress.Any : await _connector.ResolveAsync(host, _stop.Token).ConfigureAwait(false),
            Config.GetInt("port")
        );
        if (_listener.LocalEndpoint is IPEndPoint at && at.Address.Equals(IPAddress.IPv6Any))
            _listener.Server.DualMode = true;
        _listener.Start();
        _self = AddressOf(
            Config.GetString("public-hostname") is { Length: > 0 } name ? name : host,
            Config.GetInt("public-port") is > 0 and var port ? port : ((IPEndPoint)_listener.LocalEndpoint).Port
        );
        var listenerSource = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        _ = AcceptAsync(_listener, listenerSource.Task);
        return (_self, listenerSource);
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        var abandoned = _owners.Add(remoteAddress);
        var (connection, isRelayed) = await Dialler
            .DialAsync(remoteAddress, Config.GetTimeSpan("connection-timeout"), abandoned)
            .ConfigureAwait(false);
        var link = new Link(connection, _self, remoteAddress) { IsOutbound = true, IsRelayed = isRelayed };
        _ = RunAsync(link, first: null);
        _ = link.HangUpAfterAsync(abandoned);
        return link;
    }

    public override async Task<bool> Shutdown()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        _listener?.Dispose();
        await Task.WhenAll(_links.Values).ConfigureAwait(false);
        return true;
    }

    private async Task AcceptAsync(TcpListener listener, Task<IAssociationEventListener> pendingListener)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var associationListener = await pendingListener.WaitAsync(_stop.Token).ConfigureAwait(false);
                var socket = await listener.AcceptSocketAsync(_stop.Token).ConfigureAwait(false);
                if (_handshakeSlots.CurrentCount == 0)
                    Warn(
                        $"{HandshakesMax} connections to this node's link port have not authenticated, "
                            + "and connections from other nodes must wait. Let only cluster nodes reach the port."
                    );
                // This wait needs no token: a stop ends all handshakes, which releases their slots.
                await _handshakeSlots.WaitAsync().ConfigureAwait(false);
                _ = Task.Run(() => ServeInboundAsync(socket, associationListener));
            }
            catch (Exception cause) when (Connection.IsConnectionFailure(cause))
            {
                if (!_stop.IsCancellationRequested)
                    Warn($"An inbound link cannot be accepted: {cause.Message}");
                await Task.Delay(AcceptRetryDelay).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Serves an inbound connection. Its first frame shows whether it is a link to this node, or is to be relayed to
    /// another member.
    /// </summary>
    private async Task ServeInboundAsync(Socket socket, IAssociationEventListener associationListener)
    {
        using var timeout = Connector.CreateAttemptTimeout(_stop.Token);
        var from = (IPEndPoint)socket.RemoteEndPoint!;
        try
        {
            using var caller = await AuthenticateAsync().ConfigureAwait(false);
            var first = await caller.ReadOneAsync(timeout.Token).ConfigureAwait(false);
            if (RelayedConnection.TargetOf(first) is not { } targetKey)
            {
                var link = new Link(caller, _self, AddressOf($"{from.Address}", from.Port));
                associationListener.Notify(new InboundAssociation(link));
                await RunAsync(link, first).ConfigureAwait(false);
            }
            else if (_routes.MemberAt(targetKey) is { } member)
            {
                using var target = await _connector
                    .DialAsync(Address.Parse(member.Address), timeout.Token)
                    .ConfigureAwait(false);
                await RelayedConnection.ForwardAsync(caller, target, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (Exception cause) when (Connection.IsConnectionFailure(cause))
        {
            if (cause is AuthenticationException)
                Warn(
                    $"A link from {from.Address} is rejected; if that is a node, "
                        + $"check that it has the same Cluster:Secret as this one. {cause.Message}"
                );
        }

        async Task<Connection> AuthenticateAsync()
        {
            try
            {
                return await _connector.AcceptAsync(socket, timeout.Token).ConfigureAwait(false);
            }
            finally
            {
                _handshakeSlots.Release();
            }
        }
    }

    private async Task RunAsync(Link link, byte[]? first)
    {
        await using var atStop = _stop.Token.Register(link.HangUp).ConfigureAwait(false);
        await (_links[link] = link.RunAsync(first, Warn)).ConfigureAwait(false);
        _links.TryRemove(link, out _);
    }

    private Address AddressOf(string host, int port) =>
        new(
            SchemeIdentifier,
            System.Name,
            IPAddress.TryParse(host, out var ip) && ip.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{ip}]" : host,
            port
        );

    /// <summary>Logs a warning at most once a minute, because any client that reaches the port can cause one.</summary>
    private void Warn(string text)
    {
        if (Environment.TickCount64 < _nextWarningAt)
            return;
        _nextWarningAt = Environment.TickCount64 + (long)WarningInterval.TotalMilliseconds;
        System.Log.Warning("{0}", text);
    }
}
