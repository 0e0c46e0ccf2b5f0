using System.Net.WebSockets;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>
/// Puts a <see cref="PingStream"/> below the gateway's WebSockets. It leaves the application's own as they are.
/// </summary>
internal sealed class SocketUpgrade
{
    private bool _isOfGateway;

    /// <summary>The stream below the accepted socket; null if the socket pings by itself.</summary>
    public PingStream? Stream { get; private set; }

    /// <summary>Must precede every <c>UseWebSockets</c>, which keeps the features that it finds.</summary>
    public static void Prepare(IFeatureCollection features)
    {
        if (features.Get<IHttpWebSocketFeature>() is not null)
            return; // The server makes the sockets, and hides their streams.
        var upgrade = new SocketUpgrade();
        features.Set(upgrade);
        if (features.Get<IHttpUpgradeFeature>() is { } http1)
            features.Set<IHttpUpgradeFeature>(new Http1(http1, upgrade));
        if (features.Get<IHttpExtendedConnectFeature>() is { } http2)
            features.Set<IHttpExtendedConnectFeature>(new Http2(http2, upgrade));
    }

    /// <summary>Accepts a socket of the gateway. If its stream is out of reach, the socket pings by itself.</summary>
    public static Task<WebSocket> AcceptAsync(HttpContext context, string? protocol)
    {
        var upgrade = context.Features.Get<SocketUpgrade>();
        upgrade?._isOfGateway = true;
        return context.WebSockets.AcceptWebSocketAsync(
            new WebSocketAcceptContext
            {
                SubProtocol = protocol,
                KeepAliveInterval = upgrade is null ? GatewayLimits.PingEvery : TimeSpan.Zero,
                KeepAliveTimeout = GatewayLimits.PongTimeout,
            }
        );
    }

    private Stream Wrap(Stream stream) => _isOfGateway ? Stream = new PingStream(stream) : stream;

    private sealed class Http1(IHttpUpgradeFeature inner, SocketUpgrade upgrade) : IHttpUpgradeFeature
    {
        public bool IsUpgradableRequest => inner.IsUpgradableRequest;

        public async Task<Stream> UpgradeAsync() => upgrade.Wrap(await inner.UpgradeAsync().ConfigureAwait(false));
    }

    private sealed class Http2(IHttpExtendedConnectFeature inner, SocketUpgrade upgrade) : IHttpExtendedConnectFeature
    {
        public bool IsExtendedConnect => inner.IsExtendedConnect;

        public string? Protocol => inner.Protocol;

        public async ValueTask<Stream> AcceptAsync() => upgrade.Wrap(await inner.AcceptAsync().ConfigureAwait(false));
    }
}
