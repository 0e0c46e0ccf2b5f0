using System.Collections.Immutable;

namespace ActorCluster.Media;

/// <summary>
/// A STUN or TURN server that helps a browser reach the media server: one entry of <c>RTCConfiguration.iceServers</c>.
/// </summary>
/// <param name="Url">
/// The URL, such as <c>stun:stun.example.com</c> or <c>turn:turn.example.com?transport=udp</c>.
/// </param>
/// <param name="Username">The TURN user name; null for STUN.</param>
/// <param name="Credential">The TURN password; null for STUN.</param>
public sealed record IceServer(string Url, string? Username = null, string? Credential = null)
{
    // A TURN relay ends when its credentials expire, so they must outlive the meeting.
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(12);

    /// <summary>Returns the configured servers, with TURN credentials for one user.</summary>
    internal static ImmutableArray<IceServer> For(MediaOptions options, string user, DateTimeOffset now)
    {
        var turn = TurnCredentials.For(user, options.TurnSecret, now + s_lifetime);
        return
        [
            .. options.IceServerList.Select(url =>
                IsTurn(url) ? new IceServer(url, turn.Username, turn.Password) : new IceServer(url)
            ),
        ];
    }

    internal static bool IsTurn(string url) => url.StartsWith("turn", StringComparison.OrdinalIgnoreCase);
}
