using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Membership;

/// <summary>Signs and verifies tokens with HMAC-SHA256, under a key derived from the cluster secret.</summary>
/// <remarks>
/// Any node can issue and verify them, and nothing is stored. During a rotation, tokens of both secrets are valid. The
/// payload is not encrypted.
/// </remarks>
/// <param name="secrets">
/// Returns the cluster's secrets, of which the first one signs. While there are none, no token is valid.
/// </param>
/// <param name="purpose">A token is valid only for the purpose for which it was issued.</param>
internal sealed class TokenSeal(Func<ImmutableArray<string>> secrets, string purpose)
{
    private const int SignatureBytes = 32;

    private volatile byte[][] _keys = [];

    public TokenSeal(ImmutableArray<string> secrets, string purpose)
        : this(() => secrets, purpose) { }

    private byte[][] Keys => _keys.Length > 0 ? _keys : _keys = [.. secrets().Select(KeyOf)];

    /// <summary>Returns a token: the payload followed by its signature, in Base64url.</summary>
    public string Seal(ReadOnlySpan<byte> payload)
    {
        var token = new byte[payload.Length + SignatureBytes];
        payload.CopyTo(token);
        HMACSHA256.HashData(Keys[0], payload, token.AsSpan(payload.Length));
        return Base64Url.EncodeToString(token);
    }

    /// <summary>Verifies a token and returns its payload; null if no node of this cluster has signed it.</summary>
    public byte[]? Open(string token)
    {
        byte[] bytes;
        try
        {
            bytes = Base64Url.DecodeFromChars(token);
        }
        catch (FormatException)
        {
            return null;
        }
        if (bytes.Length < SignatureBytes)
            return null;
        var payload = bytes[..^SignatureBytes];
        var isSigned = Keys.Any(key =>
            CryptographicOperations.FixedTimeEquals(HMACSHA256.HashData(key, payload), bytes.AsSpan(^SignatureBytes..))
        );
        return isSigned ? payload : null;
    }

    private byte[] KeyOf(string secret) =>
        HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            Encoding.UTF8.GetBytes(secret),
            SignatureBytes,
            info: Encoding.ASCII.GetBytes(purpose)
        );
}
