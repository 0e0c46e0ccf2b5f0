using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Client;

/// <summary>The credentials of one guest of a conference.</summary>
public static class GuestPass
{
    /// <summary>
    /// Returns the value for <see cref="ClusterClientOptions.AccessToken"/>. Also add <c>/guest</c> to
    /// <see cref="ClusterClientOptions.Path"/>. Each call creates a new guest, whom a host has to admit.
    /// </summary>
    /// <param name="link">The token of a guest link.</param>
    /// <param name="name">The guest's display name, 1 to 40 characters.</param>
    public static Func<CancellationToken, ValueTask<string>> For(string link, string name)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(link);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var encoded = Convert
            .ToBase64String(Encoding.UTF8.GetBytes(name))
            .TrimEnd('=')
            .Replace('+', '-')
            .Replace('/', '_');
        var pass = $"{link.Trim()}.{Convert.ToHexString(RandomNumberGenerator.GetBytes(16))}.{encoded}";
        return _ => new(pass);
    }
}
