using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Gateway;

/// <summary>
/// Encrypts strings with AES-GCM under <c>Cluster:Secret</c>, so that reading the database or a backup does not reveal
/// them.
/// </summary>
/// <param name="secrets">
/// One secret, or two separated by a comma during a rotation. The first encrypts, and all are tried for decryption.
/// </param>
/// <param name="purpose">The salt of the derived keys. It is part of the stored format.</param>
internal sealed class SecretBox(string secrets, string purpose)
{
    private const int Rounds = 200_000; // Slows down brute-force attacks on a short secret.
    private const int KeyBytes = 32;
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    /// <summary>
    /// The key of each secret. They are derived lazily, because each takes about a tenth of a second.
    /// </summary>
    private readonly Lazy<byte[][]> _keys = new(() =>
        [.. CommaList.Split(secrets).Select(secret => DeriveKey(secret, purpose))]
    );

    /// <summary>
    /// Encrypts a string with the first secret. Returns the nonce, the tag and the ciphertext, in Base64.
    /// </summary>
    public string Encrypt(string text)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var encrypted = new byte[NonceBytes + TagBytes + plain.Length];
        RandomNumberGenerator.Fill(encrypted.AsSpan(0, NonceBytes));
        using var cipher = new AesGcm(_keys.Value[0], TagBytes);
        cipher.Encrypt(
            encrypted.AsSpan(0, NonceBytes),
            plain,
            encrypted.AsSpan(NonceBytes + TagBytes),
            encrypted.AsSpan(NonceBytes, TagBytes)
        );
        return Convert.ToBase64String(encrypted);
    }

    /// <summary>Decrypts a result of <see cref="Encrypt"/>.</summary>
    /// <returns>The text, and whether the first secret decrypted it; null if no secret does.</returns>
    public (string Text, bool IsCurrent)? Decrypt(string text)
    {
        var encrypted = Convert.FromBase64String(text);
        var plain = new byte[encrypted.Length - NonceBytes - TagBytes];
        for (var i = 0; i < _keys.Value.Length; i++)
        {
            using var cipher = new AesGcm(_keys.Value[i], TagBytes);
            try
            {
                cipher.Decrypt(
                    encrypted.AsSpan(0, NonceBytes),
                    encrypted.AsSpan(NonceBytes + TagBytes),
                    encrypted.AsSpan(NonceBytes, TagBytes),
                    plain
                );
                return (Encoding.UTF8.GetString(plain), i == 0);
            }
            catch (AuthenticationTagMismatchException)
            {
                // The text was encrypted with another secret, so try the next.
            }
        }
        return null;
    }

    private static byte[] DeriveKey(string secret, string purpose) =>
        [.. DerivedKeys.Get(secret, purpose, Rounds, KeyBytes)];
}
