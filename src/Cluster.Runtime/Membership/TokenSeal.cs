using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Membership;

/// <summary>Makes tokens that say something and prove that a node of this cluster said it: HMAC-SHA256 under a key derived from the cluster secret.</summary>
/// <remarks>Any node makes them and any node checks them; nothing is kept. While the secret is rotated, those of both secrets are good. What they say can be read by whoever has them.</remarks>
/// <param name="secrets">The first one signs. While there is none yet, no token is valid.</param>
/// <param name="purpose">A token for one is none for another.</param>
internal sealed class TokenSeal(Func<ImmutableArray<string>> secrets, string purpose)
{
    private const int SignatureBytes = 32;

    private volatile byte[][] _keys = [];

    public TokenSeal(ImmutableArray<string> secrets, string purpose)
        : this(() => secrets, purpose)
    {
    }

    private byte[][] Keys => _keys.Length > 0 ? _keys : _keys = [.. secrets().Select(KeyOf)];

    public string Seal(ReadOnlySpan<byte> payload)
    {
        var token = new byte[payload.Length + SignatureBytes];
        payload.CopyTo(token);
        HMACSHA256.HashData(Keys[0], payload, token.AsSpan(payload.Length));
        return Base64Url.EncodeToString(token);
    }

    /// <summary>What a token says; null where no node of this cluster made it.</summary>
    public byte[]? Open(string token)
    {
        byte[] bytes;
        try { bytes = Base64Url.DecodeFromChars(token); }
        catch (FormatException) { return null; }
        return bytes.Length >= SignatureBytes && Keys.Any(key => CryptographicOperations.FixedTimeEquals(HMACSHA256.HashData(key, bytes.AsSpan(..^SignatureBytes)), bytes.AsSpan(^SignatureBytes..))) ? bytes[..^SignatureBytes] : null;
    }

    private byte[] KeyOf(string secret) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), SignatureBytes, info: Encoding.ASCII.GetBytes(purpose));
}
