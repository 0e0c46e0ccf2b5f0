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

/// <summary>Akka.Remote over the runtime's sockets, in place of DotNetty, whose addresses and frames it keeps: it can reach a node through another.</summary>
internal sealed class LinkTransport : Transport
{
    /// <summary>Callers that have not shown the secret yet.</summary>
    private const int StrangersMax = 1_000;

    /// <summary>Akka.Remote wraps a message after it has measured it.</summary>
    private const int WrapBytes = 16;

    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan WarnEvery = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<Link, Task> _links = new(ReferenceEqualityComparer.Instance);
    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _strangers = new(StrangersMax);
    private readonly LinkWays _ways;
    private readonly Connector _connector;
    private readonly DialOwners _owners;
    private TcpListener? _listener;
    private Address _self = Address.AllSystems;
    private long _warnsAt;

    public LinkTransport(ActorSystem system, Config config)
    {
        (System, Config, SchemeIdentifier) = (system, config, "ssl.tcp");
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size", null)!.Value;
        _ways = system.Settings.Setup.Get<LinkWays>().Value;
        _connector = new Connector(
            _ways.Secret,
            MaximumPayloadBytes + WrapBytes,
            config.GetBoolean("dns-use-ipv6") ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork
        );
        Dialler = new Dialler(_connector, _ways, _stop.Token);
        system.EventStream.Subscribe(
            _owners = new DialOwners(((ExtendedActorSystem)system).Provider),
            typeof(DisassociatedEvent)
        );
        _ways.Transport = this;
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
        var taker = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        _ = AcceptAsync(_listener, taker.Task);
        return (_self, taker);
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        var abandoned = _owners.Add(remoteAddress);
        var (connection, isDetour) = await Dialler
            .DialAsync(remoteAddress, Config.GetTimeSpan("connection-timeout"), abandoned)
            .ConfigureAwait(false);
        var link = new Link(connection, _self, remoteAddress) { IsDialled = true, IsDetour = isDetour };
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

    private async Task AcceptAsync(TcpListener listener, Task<IAssociationEventListener> taker)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var takes = await taker.WaitAsync(_stop.Token).ConfigureAwait(false);
                var socket = await listener.AcceptSocketAsync(_stop.Token).ConfigureAwait(false);
                if (_strangers.CurrentCount == 0)
                    Warn(
                        $"{StrangersMax} callers of this node's link show no secret, and members wait behind them. Close the port to strangers."
                    );
                await _strangers.WaitAsync().ConfigureAwait(false); // A stop ends them all.
                _ = Task.Run(() => AnswerAsync(socket, takes));
            }
            catch (Exception cause) when (Connection.IsBreak(cause))
            {
                if (!_stop.IsCancellationRequested)
                    Warn($"A link cannot be taken: {cause.Message}");
                await Task.Delay(AgainAfter).ConfigureAwait(false);
            }
        }
    }

    private async Task AnswerAsync(Socket socket, IAssociationEventListener taker)
    {
        using var limit = Connector.Limit(_stop.Token);
        var from = (IPEndPoint)socket.RemoteEndPoint!;
        try
        {
            using var caller = await KnowAsync().ConfigureAwait(false);
            var first = await caller.ReadOneAsync(limit.Token).ConfigureAwait(false);
            if (Passage.TargetOf(first) is not { } wanted)
            {
                var link = new Link(caller, _self, AddressOf($"{from.Address}", from.Port));
                taker.Notify(new InboundAssociation(link));
                await RunAsync(link, first).ConfigureAwait(false);
            }
            else if (_ways.MemberAt(wanted) is { } member)
            {
                using var target = await _connector
                    .DialAsync(Address.Parse(member.Address), limit.Token)
                    .ConfigureAwait(false);
                await Passage.CarryAsync(caller, target, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (Exception cause) when (Connection.IsBreak(cause))
        {
            if (cause is AuthenticationException)
                Warn(
                    $"A link from {from.Address} is refused; if that is a node, compare Cluster:Secret. {cause.Message}"
                );
        }

        async Task<Connection> KnowAsync()
        {
            try
            {
                return await _connector.AcceptAsync(socket, limit.Token).ConfigureAwait(false);
            }
            finally
            {
                _strangers.Release();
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

    /// <summary>Seldom: anybody who reaches the port can cause it.</summary>
    private void Warn(string text)
    {
        if (Environment.TickCount64 < _warnsAt)
            return;
        _warnsAt = Environment.TickCount64 + (long)WarnEvery.TotalMilliseconds;
        System.Log.Warning("{0}", text);
    }
}
