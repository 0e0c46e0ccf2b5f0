using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Notifications;

/// <summary>The header <c>webhook-signature</c>. A receiver accepts a request if any of its signatures is right.</summary>
internal static class WebhookSignature
{
    private const string Prefix = "whsec_";

    /// <summary>One signature for each secret, in their order; then one more for each secret whose Base64 is irregular.</summary>
    public static string Of(IReadOnlyList<string> secrets, string id, string time, string body)
    {
        var signed = Encoding.UTF8.GetBytes($"{id}.{time}.{body}");
        var keys = secrets.Select(KeyOf).Concat(secrets.Select(IrregularKeyOf).OfType<byte[]>());
        return string.Join(' ', keys.Select(key => $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, signed))}"));
    }

    /// <summary>Receivers depend on this rule: all that is not regular Base64 after the prefix is a key as it stands.</summary>
    private static byte[] KeyOf(string secret) =>
        EncodedIn(secret) is { } key && Base64.IsValid(key)
            ? Convert.FromBase64String(key)
            : Encoding.UTF8.GetBytes(secret);

    /// <summary>The bytes of Base64 that lacks its padding or has the alphabet of URLs; null for any other secret.</summary>
    private static byte[]? IrregularKeyOf(string secret)
    {
        if (EncodedIn(secret) is not { } key || Base64.IsValid(key))
            return null;
        var digits = key.Trim().TrimEnd('=').Replace('-', '+').Replace('_', '/');
        if (digits.Length == 0 || !digits.All(digit => char.IsAsciiLetterOrDigit(digit) || digit is '+' or '/'))
            return null;
        // Filled with zero bits, which are cut off again: the last digit of a random text has bits that no byte takes.
        return Convert.FromBase64String(digits.PadRight((digits.Length + 3) / 4 * 4, 'A'))[..(digits.Length * 3 / 4)];
    }

    private static string? EncodedIn(string secret) =>
        secret.StartsWith(Prefix, StringComparison.Ordinal) ? secret[Prefix.Length..] : null;
}
