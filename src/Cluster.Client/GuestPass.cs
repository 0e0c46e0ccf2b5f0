using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Client;

/// <summary>The credentials of one guest of a conference.</summary>
public static class GuestPass
{
    /// <summary>
    /// Returns the value for <see cref="ClusterClientOptions.AccessToken"/>. Also append <c>/guest</c> to
    /// <see cref="ClusterClientOptions.Path"/>, as in <c>/ws/guest</c>. Each call creates a new guest, whom a host has
    /// to admit.
    /// </summary>
    /// <param name="link">The token of a guest link.</param>
    /// <param name="name">The guest's display name, 1 to 40 UTF-16 code units.</param>
    public static Func<CancellationToken, ValueTask<string>> For(string link, string name)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(link);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var encoded = Convert
            .ToBase64String(Encoding.UTF8.GetBytes(name))
            .TrimEnd('=')
            .Replace('+', '-')
            .Replace('/', '_');
        // The pass is LINK.RANDOM.NAME. The random part distinguishes the guests of one link, and the name is
        // base64url.
        var pass = $"{link.Trim()}.{Convert.ToHexString(RandomNumberGenerator.GetBytes(16))}.{encoded}";
        return _ => new(pass);
    }
}
