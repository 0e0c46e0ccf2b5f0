using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Media;

/// <summary>
/// Time-limited credentials for a TURN server that shares a secret with the cluster (coturn: <c>use-auth-secret</c>).
/// The TURN server stores nothing.
/// </summary>
/// <param name="Username">The expiry in Unix seconds, and a hash of the user's id.</param>
/// <param name="Password">
/// An HMAC of <paramref name="Username"/>, which proves that its issuer knows the secret.
/// </param>
internal readonly record struct TurnCredentials(string Username, string Password)
{
    public static TurnCredentials For(string user, string secret, DateTimeOffset until)
    {
        // The name is hashed, because coturn rejects names with a space, a quote or a backslash.
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(user)), 0, 16);
        var name = string.Create(CultureInfo.InvariantCulture, $"{until.ToUnixTimeSeconds()}:{hash}");
        // TURN servers require HMAC-SHA1. The weaknesses of SHA-1 do not affect its use in an HMAC.
        return new(
            name,
            Convert.ToBase64String(HMACSHA1.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(name)))
        );
    }
}
