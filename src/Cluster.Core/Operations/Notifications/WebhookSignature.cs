using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Notifications;

/// <summary>
/// Computes the <c>webhook-signature</c> header of Standard Webhooks. A receiver accepts a request if any of its
/// signatures is valid.
/// </summary>
internal static class WebhookSignature
{
    private const string Prefix = "whsec_";

    /// <summary>
    /// Returns one signature for each secret, in order. A secret whose Base64 is unpadded or URL-safe gets a second
    /// signature at the end, with the decoded bytes as its key. So the request is valid whether the receiver decodes
    /// such a secret or uses it as text.
    /// </summary>
    public static string Compute(IReadOnlyList<string> secrets, string id, string time, string body)
    {
        var signed = Encoding.UTF8.GetBytes($"{id}.{time}.{body}");
        var keys = secrets.Select(KeyOf).Concat(secrets.Select(DecodeNonstandardKey).OfType<byte[]>());
        return string.Join(' ', keys.Select(key => $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, signed))}"));
    }

    /// <summary>
    /// Returns the key of a secret. A secret that is <c>whsec_</c> followed by standard, padded Base64 is decoded, and
    /// any other is used as UTF-8 bytes. Existing receivers depend on this rule, so it must not change.
    /// </summary>
    private static byte[] KeyOf(string secret) =>
        WithoutPrefix(secret) is { } key && Base64.IsValid(key)
            ? Convert.FromBase64String(key)
            : Encoding.UTF8.GetBytes(secret);

    /// <summary>
    /// Decodes a secret whose Base64 lacks its padding or uses the URL-safe alphabet; null for any other secret.
    /// </summary>
    private static byte[]? DecodeNonstandardKey(string secret)
    {
        if (WithoutPrefix(secret) is not { } key || Base64.IsValid(key))
            return null;
        var digits = key.Trim().TrimEnd('=').Replace('-', '+').Replace('_', '/');
        if (digits.Length == 0 || !digits.All(digit => char.IsAsciiLetterOrDigit(digit) || digit is '+' or '/'))
            return null;
        // Pad with 'A' (zero bits) instead of '=', and drop the extra bytes. In a random string, the last digit may
        // have leftover bits that belong to no byte, and a strict decoder would reject them before '='.
        return Convert.FromBase64String(digits.PadRight((digits.Length + 3) / 4 * 4, 'A'))[..(digits.Length * 3 / 4)];
    }

    private static string? WithoutPrefix(string secret) =>
        secret.StartsWith(Prefix, StringComparison.Ordinal) ? secret[Prefix.Length..] : null;
}
