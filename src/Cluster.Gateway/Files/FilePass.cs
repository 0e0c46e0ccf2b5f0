using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>What the address of a file lets whoever has it do, for a short time and in somebody's name.</summary>
/// <param name="User">He may do it as long as he is in the room.</param>
/// <param name="Room">Its key.</param>
/// <param name="Of">Name of the file that he brings, or id of the one that he gets.</param>
/// <param name="Bytes">Length of the file that he brings; 0: he gets one.</param>
internal sealed record FilePass(string User, string Room, string Of, long Bytes = 0)
{
    /// <summary>Until then the node must have heard of it. Some proxies read a whole file before they hand on its beginning.</summary>
    private TimeSpan Lifetime =>
        TimeSpan.FromMinutes(1) + (Bytes > 0 ? GatewayLimits.UploadWithin(Bytes) : TimeSpan.Zero);

    public static TokenSeal SealOf(Func<ImmutableArray<string>> secrets) => new(secrets, "actorcluster file pass v1");

    public string Issue(TokenSeal seal, DateTimeOffset now) =>
        seal.Seal(
            Encoding.UTF8.GetBytes(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(now + Lifetime).ToUnixTimeMilliseconds()}\n{Bytes}\n{User}\n{Room}\n{Of}"
                )
            )
        ); // No name has a line break.

    /// <summary>What a token allows, or null and why nothing.</summary>
    public static FilePass? Check(string token, TokenSeal seal, DateTimeOffset now, out string reason)
    {
        reason = "This address was not issued by this cluster; ask for the file again.";
        if (
            seal.Open(token) is not { } said
            || Encoding.UTF8.GetString(said).Split('\n') is not [var until, var bytes, var user, var room, var of]
        )
            return null;
        reason = "This address is too old; ask for the file again.";
        return long.Parse(until, CultureInfo.InvariantCulture) < now.ToUnixTimeMilliseconds()
            ? null
            : new FilePass(user, room, of, long.Parse(bytes, CultureInfo.InvariantCulture));
    }
}
