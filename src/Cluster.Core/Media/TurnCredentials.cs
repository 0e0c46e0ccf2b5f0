using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Media;

/// <summary>Name and password for a TURN server that shares a secret with the cluster (coturn: <c>use-auth-secret</c>). The server stores nothing.</summary>
/// <param name="Username">When they end, in seconds since 1970, and a hash of the user's name.</param>
/// <param name="Password">Proves that the name was made by somebody who knows the secret.</param>
internal readonly record struct TurnCredentials(string Username, string Password)
{
    public static TurnCredentials For(string person, string secret, DateTimeOffset until)
    {
        // coturn refuses names with a space, a quote or a backslash.
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(person)), 0, 16);
        var name = string.Create(CultureInfo.InvariantCulture, $"{until.ToUnixTimeSeconds()}:{hash}");
        // SHA-1 is what TURN servers take; as a key for HMAC it is sound.
        return new(
            name,
            Convert.ToBase64String(HMACSHA1.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(name)))
        );
    }
}
