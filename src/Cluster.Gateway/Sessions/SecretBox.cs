using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Gateway;

/// <summary>Keeps texts from those who read the database, or a backup of it, and do not know <c>Cluster:Secret</c>.</summary>
/// <param name="secrets">One, or two while it is being rotated, separated by a comma: the first closes, all open.</param>
/// <param name="purpose">The salt of the keys. It is part of the stored format.</param>
internal sealed class SecretBox(string secrets, string purpose)
{
    private const int Rounds = 200_000; // Whoever reads the database may guess at a short secret.
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    /// <summary>Takes a tenth of a second a secret, so not before it is needed.</summary>
    private readonly Lazy<byte[][]> _keys = new(() =>
        [.. CommaList.Split(secrets).Select(secret => KeyOf(secret, purpose))]
    );

    public string Close(string text)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var closed = new byte[NonceBytes + TagBytes + plain.Length];
        RandomNumberGenerator.Fill(closed.AsSpan(0, NonceBytes));
        using var cipher = new AesGcm(_keys.Value[0], TagBytes);
        cipher.Encrypt(
            closed.AsSpan(0, NonceBytes),
            plain,
            closed.AsSpan(NonceBytes + TagBytes),
            closed.AsSpan(NonceBytes, TagBytes)
        );
        return Convert.ToBase64String(closed);
    }

    /// <returns>The text, and whether the first secret opened it; null when none does.</returns>
    public (string Text, bool IsCurrent)? Open(string text)
    {
        var closed = Convert.FromBase64String(text);
        var plain = new byte[closed.Length - NonceBytes - TagBytes];
        for (var i = 0; i < _keys.Value.Length; i++)
        {
            using var cipher = new AesGcm(_keys.Value[i], TagBytes);
            try
            {
                cipher.Decrypt(
                    closed.AsSpan(0, NonceBytes),
                    closed.AsSpan(NonceBytes + TagBytes),
                    closed.AsSpan(NonceBytes, TagBytes),
                    plain
                );
                return (Encoding.UTF8.GetString(plain), i == 0);
            }
            catch (AuthenticationTagMismatchException) { } // Another secret's.
        }
        return null;
    }

    private static byte[] KeyOf(string secret, string purpose) => [.. DerivedKeys.Of(secret, purpose, Rounds, 32)];
}
