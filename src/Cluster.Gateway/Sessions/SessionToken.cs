using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>Proof that a client id belongs to a user: user, client id and expiry under a <see cref="TokenSeal"/>.</summary>
internal sealed class SessionToken(Func<ImmutableArray<string>> secrets)
{
    /// <summary>How long a client may be away and still resume its session.</summary>
    public static readonly TimeSpan Resumable = TimeSpan.FromHours(1);

    /// <summary>Longer, since the newest token of a client that is connected may be as old as that.</summary>
    public static readonly TimeSpan Lifetime = Resumable + GatewayLimits.TokenEvery;

    private const byte Version = 1;
    private const int FixedBytes = 1 + 16 + 8;

    private readonly TokenSeal _seal = new(secrets, "actorcluster session token v1");

    public string Issue(string user, ClientId client, DateTimeOffset now)
    {
        var name = Encoding.UTF8.GetBytes(user);
        var said = new byte[FixedBytes + name.Length];
        said[0] = Version;
        BinaryPrimitives.WriteUInt128BigEndian(said.AsSpan(1), client.Value);
        BinaryPrimitives.WriteInt64BigEndian(said.AsSpan(17), (now + Lifetime).ToUnixTimeMilliseconds());
        name.CopyTo(said, FixedBytes);
        return _seal.Seal(said);
    }

    /// <summary>The client id that a token proves for a user, or null and why not.</summary>
    public ClientId? Check(string token, string user, DateTimeOffset now, out string reason)
    {
        reason = "";
        if (_seal.Open(token) is not { Length: >= FixedBytes } said || said[0] != Version)
            reason = "The token was not issued by this cluster; connect again without a token.";
        else if (Encoding.UTF8.GetString(said.AsSpan(FixedBytes)) != user)
            reason = $"The token was issued to another user than {user}; connect again without a token.";
        else if (BinaryPrimitives.ReadInt64BigEndian(said.AsSpan(17)) < now.ToUnixTimeMilliseconds())
            reason = "The session was disconnected for more than an hour; connect again without a token.";
        else
            return new ClientId(BinaryPrimitives.ReadUInt128BigEndian(said.AsSpan(1)));
        return null;
    }
}
