using System.Collections.Immutable;

namespace ActorCluster.Media;

/// <summary>A server by which a browser finds a way to the media server; one of <c>RTCConfiguration.iceServers</c>.</summary>
/// <param name="Url">As <c>stun:stun.example.com</c> or <c>turn:turn.example.com?transport=udp</c>.</param>
/// <param name="Username">Null for STUN.</param>
/// <param name="Credential">Null for STUN.</param>
public sealed record IceServer(string Url, string? Username = null, string? Credential = null)
{
    // A relay ends with its credentials, so they outlive the meeting.
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(12);

    /// <summary>Those of the settings, with credentials for this person.</summary>
    internal static ImmutableArray<IceServer> For(MediaOptions options, string person, DateTimeOffset now)
    {
        var turn = TurnCredentials.For(person, options.TurnSecret, now + s_lifetime);
        return
        [
            .. options.IceServerList.Select(url =>
                IsTurn(url) ? new IceServer(url, turn.Username, turn.Password) : new IceServer(url)
            ),
        ];
    }

    internal static bool IsTurn(string url) => url.StartsWith("turn", StringComparison.OrdinalIgnoreCase);
}
