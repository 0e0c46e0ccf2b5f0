using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.KeyManagement;

namespace ActorCluster.Gateway;

/// <summary>Rules that decide which Data Protection keys and revocations should be stored.</summary>
internal static class KeyRules
{
    /// <summary>The clock skew between servers that the framework tolerates.</summary>
    private static readonly TimeSpan s_clockSkewMax = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns a valid key that makes a new key with the given activation date unnecessary; null if there is none.
    /// </summary>
    public static IKey? FindEquivalent(IEnumerable<IKey> keys, DateTimeOffset activation) =>
        keys.FirstOrDefault(key =>
            !key.IsRevoked
            && key.ExpirationDate > activation
            && (key.ActivationDate - activation).Duration() <= s_clockSkewMax
        );

    /// <summary>
    /// Returns the date before which all keys are revoked; null unless the element is a revocation of all keys.
    /// </summary>
    public static DateTimeOffset? RevokesAllBefore(XElement element) =>
        element.Name == "revocation" && (string?)element.Element("key")?.Attribute("id") == "*"
            ? (DateTimeOffset?)element.Element("revocationDate")
            : null;

    /// <summary>Returns an error message if the element must not be stored; otherwise null.</summary>
    public static string? Validate(XElement element, DateTimeOffset now) =>
        RevokesAllBefore(element) is { } date && date > now + s_clockSkewMax
            ? $"The revocation date {date:u} is in the future, and no user could sign in until then. "
                + "Pass DateTimeOffset.UtcNow."
            : null;
}
