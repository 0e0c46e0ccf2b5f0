using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Common;

/// <summary>
/// Derives keys from <c>Cluster:Secret</c> with PBKDF2. That is slow on purpose, so all nodes of a process share the
/// results.
/// </summary>
internal static class DerivedKeys
{
    /// <summary>The size at which the cache is cleared. A node needs about six keys for each secret.</summary>
    private const int CacheSizeMax = 256;

    private static readonly ConcurrentDictionary<
        (string Secret, string Purpose, int Rounds, int Length),
        Lazy<ImmutableArray<byte>>
    > s_cache = new();

    /// <summary>Returns the derived key, from the cache if possible.</summary>
    /// <param name="secret">
    /// A single secret. During a rotation, <c>Cluster:Secret</c> lists two, and each has its own keys.
    /// </param>
    /// <param name="purpose">The salt, so that each use has a key of its own.</param>
    /// <param name="rounds">The iterations of HMAC-SHA256.</param>
    /// <param name="length">The key's length in bytes.</param>
    public static ImmutableArray<byte> Get(string secret, string purpose, int rounds, int length)
    {
        if (s_cache.Count >= CacheSizeMax)
            s_cache.Clear();
        return s_cache.GetOrAdd((secret, purpose, rounds, length), new Lazy<ImmutableArray<byte>>(Derive)).Value;

        ImmutableArray<byte> Derive() =>
            ImmutableArray.Create(
                Rfc2898DeriveBytes.Pbkdf2(
                    Encoding.UTF8.GetBytes(secret),
                    Encoding.UTF8.GetBytes(purpose),
                    rounds,
                    HashAlgorithmName.SHA256,
                    length
                )
            );
    }
}
