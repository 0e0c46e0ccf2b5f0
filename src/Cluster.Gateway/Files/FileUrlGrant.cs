using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>
/// The content of the token in a file URL. For a short time, it lets the holder of the URL upload or download one file
/// on behalf of a user.
/// </summary>
/// <param name="User">The user, who must still have access to the room when the URL is used.</param>
/// <param name="Room">The room's key.</param>
/// <param name="File">The file's name for an upload, or its id for a download.</param>
/// <param name="Bytes">The file's length for an upload; 0 for a download.</param>
internal sealed record FileUrlGrant(string User, string Room, string File, long Bytes = 0)
{
    /// <summary>
    /// The time within which the request must reach the node. It includes the upload time, because some proxies buffer
    /// a whole file before they forward the request.
    /// </summary>
    private TimeSpan Lifetime =>
        TimeSpan.FromMinutes(1) + (Bytes > 0 ? GatewayLimits.UploadTimeout(Bytes) : TimeSpan.Zero);

    public static TokenSeal CreateSeal(Func<ImmutableArray<string>> secrets) =>
        new(secrets, "actorcluster file pass v1");

    /// <summary>
    /// Returns the token. Its fields are separated by line breaks, which user, room and file names cannot contain.
    /// </summary>
    public string Issue(TokenSeal seal, DateTimeOffset now) =>
        seal.Seal(
            Encoding.UTF8.GetBytes(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(now + Lifetime).ToUnixTimeMilliseconds()}\n{Bytes}\n{User}\n{Room}\n{File}"
                )
            )
        );

    /// <summary>
    /// Validates a token and returns its content. Returns null and the reason if the token is invalid or has expired.
    /// </summary>
    public static FileUrlGrant? Check(string token, TokenSeal seal, DateTimeOffset now, out string reason)
    {
        reason = "This URL was not issued by this cluster; request the file again.";
        if (
            seal.Open(token) is not { } payload
            || Encoding.UTF8.GetString(payload).Split('\n') is not [var until, var bytes, var user, var room, var file]
        )
            return null;
        reason = "This URL has expired; request the file again.";
        return long.Parse(until, CultureInfo.InvariantCulture) < now.ToUnixTimeMilliseconds()
            ? null
            : new FileUrlGrant(user, room, file, long.Parse(bytes, CultureInfo.InvariantCulture));
    }
}
