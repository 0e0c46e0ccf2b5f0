using Microsoft.AspNetCore.DataProtection.KeyManagement;

namespace ActorCluster.Gateway;

/// <summary>
/// Wraps the Data Protection key manager for the framework's key ring, so that nodes that need a new key at the same
/// time agree on a single key.
/// </summary>
/// <remarks>
/// If two nodes each created a key, a third would reject the tokens of the one that it has not read yet. The
/// application's own calls of <see cref="IKeyManager"/> do not pass through here.
/// </remarks>
internal sealed class AutomaticKeys(IKeyManager manager, KeyRepository repository) : IKeyManager
{
    public IKey CreateNewKey(DateTimeOffset activationDate, DateTimeOffset expirationDate)
    {
        for (var attempt = 0; attempt < KeyRepository.AttemptsMax; attempt++)
        {
            var last = repository.LastNumber();
            if (KeyRules.FindEquivalent(manager.GetAllKeys(), activationDate) is { } existing)
                return existing;
            // A revocation of all keys applies to every key that is created before the revocation's date. If that date
            // is still in the future, a key created now would be revoked at once, and every node would keep creating
            // new ones.
            if (repository.GetAllElements().Max(KeyRules.RevokesAllBefore) is { } date && date > DateTimeOffset.UtcNow)
                throw new InvalidOperationException(
                    $"All keys are revoked until {date:u}, which this node's clock has not reached."
                );
            if (
                KeyRepository.TryStoreAfter(last, () => manager.CreateNewKey(activationDate, expirationDate)) is
                { } created
            )
                return created;
        }
        throw new IOException("No key was created, because other nodes were writing keys.");
    }

    public IReadOnlyCollection<IKey> GetAllKeys() => manager.GetAllKeys();

    public CancellationToken GetCacheExpirationToken() => manager.GetCacheExpirationToken();

    public void RevokeKey(Guid keyId, string? reason = null) => manager.RevokeKey(keyId, reason);

    public void RevokeAllKeys(DateTimeOffset revocationDate, string? reason = null) =>
        manager.RevokeAllKeys(revocationDate, reason);
}
