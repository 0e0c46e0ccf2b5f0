using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Membership;

/// <summary>Makes tokens that say something and prove that a node of this cluster said it: HMAC-SHA256 under a key derived from the cluster secret.</summary>
/// <remarks>Any node makes them and any node checks them; nothing is kept. While the secret is rotated, those of both secrets are good. What they say can be read by whoever has them.</remarks>
/// <param name="secrets">The first one makes.</param>
/// <param name="purpose">A token for one is none for another.</param>
internal sealed class TokenSeal(ImmutableArray<string> secrets, string purpose)
{
    private const int MarkBytes = 32;

    private readonly ImmutableArray<byte[]> _keys =
        [.. secrets.Select(s => HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(s), MarkBytes, info: Encoding.ASCII.GetBytes(purpose)))];

    public string Seal(ReadOnlySpan<byte> said)
    {
        var token = new byte[said.Length + MarkBytes];
        said.CopyTo(token);
        HMACSHA256.HashData(_keys[0], said, token.AsSpan(said.Length));
        return Base64Url.EncodeToString(token);
    }

    /// <summary>What a token says; null where no node of this cluster made it.</summary>
    public byte[]? Open(string token)
    {
        byte[] bytes;
        try { bytes = Base64Url.DecodeFromChars(token); }
        catch (FormatException) { return null; }
        return bytes.Length >= MarkBytes && _keys.Any(key => CryptographicOperations.FixedTimeEquals(HMACSHA256.HashData(key, bytes.AsSpan(..^MarkBytes)), bytes.AsSpan(^MarkBytes..))) ? bytes[..^MarkBytes] : null;
    }
}
