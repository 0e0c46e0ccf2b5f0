using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.KeyManagement;

namespace ActorCluster.Gateway;

/// <summary>Which Data Protection keys and revocations are worth storing.</summary>
internal static class KeyRules
{
    /// <summary>How far the framework allows the clocks of servers to differ.</summary>
    private static readonly TimeSpan s_clockSkewMax = TimeSpan.FromMinutes(5);

    /// <summary>A valid key that makes a new one with that activation date needless; null if there is none.</summary>
    public static IKey? Equivalent(IEnumerable<IKey> keys, DateTimeOffset activation) =>
        keys.FirstOrDefault(key =>
            !key.IsRevoked
            && key.ExpirationDate > activation
            && (key.ActivationDate - activation).Duration() <= s_clockSkewMax
        );

    /// <summary>The date before which all keys are revoked; null unless the element is a revocation of all keys.</summary>
    public static DateTimeOffset? RevokesAllBefore(XElement element) =>
        element.Name == "revocation" && (string?)element.Element("key")?.Attribute("id") == "*"
            ? (DateTimeOffset?)element.Element("revocationDate")
            : null;

    /// <summary>Why an element must not be stored; null if it may.</summary>
    public static string? Fault(XElement element, DateTimeOffset now) =>
        RevokesAllBefore(element) is { } date && date > now + s_clockSkewMax
            ? $"The revocation date {date:u} is in the future, and nobody could sign in until then. Pass DateTimeOffset.UtcNow."
            : null;
}
