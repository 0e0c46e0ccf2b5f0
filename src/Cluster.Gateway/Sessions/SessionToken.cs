using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>
/// Issues and validates session tokens, which prove that a client id belongs to a user. A token holds the user, the
/// client id and the expiry, protected by a <see cref="TokenSeal"/>.
/// </summary>
internal sealed class SessionToken(Func<ImmutableArray<string>> secrets)
{
    /// <summary>How long a client may be disconnected and still resume its session.</summary>
    public static readonly TimeSpan ResumeWindow = TimeSpan.FromHours(1);

    /// <summary>
    /// The lifetime of a token. It includes the refresh interval, because a client's newest token may already be that
    /// old when the client disconnects.
    /// </summary>
    public static readonly TimeSpan Lifetime = ResumeWindow + GatewayLimits.TokenRefreshInterval;

    private const byte Version = 1;

    // The payload is the version (1 byte), the client id (16 bytes), the expiry (8 bytes) and the user id.
    private const int ClientIdOffset = 1;
    private const int ExpiryOffset = ClientIdOffset + 16;
    private const int FixedBytes = ExpiryOffset + 8;

    private readonly TokenSeal _seal = new(secrets, "actorcluster session token v1");

    public string Issue(string user, ClientId client, DateTimeOffset now)
    {
        var name = Encoding.UTF8.GetBytes(user);
        var payload = new byte[FixedBytes + name.Length];
        payload[0] = Version;
        BinaryPrimitives.WriteUInt128BigEndian(payload.AsSpan(ClientIdOffset), client.Value);
        BinaryPrimitives.WriteInt64BigEndian(payload.AsSpan(ExpiryOffset), (now + Lifetime).ToUnixTimeMilliseconds());
        name.CopyTo(payload, FixedBytes);
        return _seal.Seal(payload);
    }

    /// <summary>
    /// Returns the client id in a token that is valid for the user. Otherwise returns null and the reason.
    /// </summary>
    public ClientId? Check(string token, string user, DateTimeOffset now, out string reason)
    {
        reason = "";
        if (_seal.Open(token) is not { Length: >= FixedBytes } payload || payload[0] != Version)
            reason = "The token was not issued by this cluster; connect again without a token.";
        else if (Encoding.UTF8.GetString(payload.AsSpan(FixedBytes)) != user)
            reason = $"The token was issued to a user other than {user}; connect again without a token.";
        else if (BinaryPrimitives.ReadInt64BigEndian(payload.AsSpan(ExpiryOffset)) < now.ToUnixTimeMilliseconds())
            reason = "The session was disconnected for more than an hour; connect again without a token.";
        else
            return new ClientId(BinaryPrimitives.ReadUInt128BigEndian(payload.AsSpan(ClientIdOffset)));
        return null;
    }
}
