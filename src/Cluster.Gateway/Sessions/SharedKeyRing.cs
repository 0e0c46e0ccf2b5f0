using System.Diagnostics;
using Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.KeyManagement.Internal;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Caches the Data Protection keys, and picks up the keys that any node creates or revokes. Thread-safe.
/// </summary>
/// <remarks>
/// The framework's own cache notices another node's change only after a day, and returns revoked keys while it reloads.
/// This cache polls the database every second, and makes callers wait for a reload once it knows that its key ring is
/// outdated. While the database is unavailable, changes cannot be detected, so the last ring stays in use.
/// </remarks>
/// <param name="repository">The repository that stores the keys.</param>
/// <param name="manager">Signals the changes that this node makes.</param>
/// <param name="read">Reads a new ring by the framework's rules, which may create a key.</param>
internal sealed class SharedKeyRing(KeyRepository repository, IKeyManager manager, Func<IKeyRing> read)
    : IKeyRingProvider,
        IDisposable,
        IAsyncDisposable
{
    /// <summary>
    /// The maximum number of reloads in one call. A single reload may not be enough, because it may have started before
    /// the keys changed. The second reload may itself create a key, which is another change and so requires a third.
    /// </summary>
    private const int LoadsMax = 3;

    private static readonly TimeSpan s_checkEvery = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The interval of unconditional reloads, which are needed because keys become active and expire without a write.
    /// </summary>
    private static readonly TimeSpan s_reloadEvery = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The minimum interval between database lookups of unknown keys. Any client can send a token with an unknown key,
    /// and such requests must not cost a query each.
    /// </summary>
    private static readonly TimeSpan s_lookUpEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_lookUpTimeout = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly PeriodicTimer _pollTimer = new(s_checkEvery);
    private volatile Ring? _ring;
    private volatile bool _isUnavailable;
    private Task<Ring>? _loading;
    private Task? _polling;
    private Task _lookUp = Task.CompletedTask;
    private long _lookedUpAt;

    /// <summary>
    /// Replaces the framework's key ring cache with this class whenever a <see cref="KeyRepository"/> stores the keys.
    /// </summary>
    public static void AddTo(IServiceCollection services)
    {
        // This hosted service would read the keys at startup, when the database may not exist yet. The first request
        // reads them anyway.
        if (FindRegistration("DataProtectionHostedService") is { } hostedService)
            services.Remove(hostedService);
        if (FindRegistration("KeyRingProvider") is not { ImplementationType: { } defaultProviderType } cache)
            return;
        services.Remove(cache);
        services.AddSingleton(provider =>
        {
            var manager = provider.GetRequiredService<IKeyManager>();
            return
                provider.GetRequiredService<IOptions<KeyManagementOptions>>().Value.XmlRepository
                    is KeyRepository repository
                ? new SharedKeyRing(repository, manager, () =>
                    CreateDefaultProvider(new AutomaticKeys(manager, repository)).GetCurrentKeyRing()
                )
                : CreateDefaultProvider(manager);

            IKeyRingProvider CreateDefaultProvider(IKeyManager keys) =>
                (IKeyRingProvider)ActivatorUtilities.CreateInstance(provider, defaultProviderType, keys);
        });

        ServiceDescriptor? FindRegistration(string type) =>
            services.FirstOrDefault(service => !service.IsKeyedService && service.ImplementationType?.Name == type);
    }

    public IKeyRing GetCurrentKeyRing() => Current();

    public void Dispose() => StopAsync().GetAwaiter().GetResult();

    public ValueTask DisposeAsync() => new(StopAsync());

    /// <summary>
    /// Waits for the running queries, which would otherwise open the database after the host has stopped.
    /// </summary>
    private async Task StopAsync()
    {
        _pollTimer.Dispose();
        Task running;
        lock (_gate)
            running = Task.WhenAll(_lookUp, _polling ?? Task.CompletedTask, _loading ?? Task.CompletedTask);
        await running.WaitAsync(s_lookUpTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private Ring Current()
    {
        var ring = _ring ?? LoadAsync().GetAwaiter().GetResult();
        for (var loads = 0; ring.IsOutdated && loads < LoadsMax; loads++)
            ring = LoadAsync().GetAwaiter().GetResult();
        return ring;
    }

    /// <summary>Loads the key ring. Concurrent callers share one load, and its failure.</summary>
    private Task<Ring> LoadAsync()
    {
        lock (_gate)
        {
            if (_loading is { IsCompleted: false })
                return _loading;
            // The polling task must not keep the first request's context alive.
            using var detached = ExecutionContext.SuppressFlow();
            _polling ??= Task.Run(PollAsync);
            return _loading = Task.Run(async () =>
            {
                var changedHere = manager.GetCacheExpirationToken();
                var last = await repository.LastNumberAsync().ConfigureAwait(false);
                return _ring = new Ring(this, read(), last, changedHere);
            });
        }
    }

    private async Task PollAsync()
    {
        Ring? lastReloaded = null;
        var reloadedAt = Stopwatch.GetTimestamp();
        while (await _pollTimer.WaitForNextTickAsync().ConfigureAwait(false))
        {
            await CheckAsync().ConfigureAwait(false);
            if (_isUnavailable || _ring is not { } ring)
                continue;
            var needsReload = ring.IsOutdated && ring != lastReloaded;
            if (!needsReload && Stopwatch.GetElapsedTime(reloadedAt) < s_reloadEvery)
                continue;
            lastReloaded = ring;
            reloadedAt = Stopwatch.GetTimestamp();

            // If the load fails, the framework logs the cause, and requests try again.
            await ((Task)LoadAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task CheckAsync()
    {
        if (_ring is not { } ring)
            return;
        try
        {
            if (await repository.LastNumberAsync().ConfigureAwait(false) != ring.LastNumber)
                ring.MarkOutdated();
            _isUnavailable = false;
        }
        catch (Exception)
        {
            // The node reports a database outage itself, and no failure may end the polling.
            _isUnavailable = true;
        }
    }

    /// <summary>
    /// Checks the database for a key that another node may have just created, and returns the current ring.
    /// </summary>
    private Ring LookUp()
    {
        if (_isUnavailable)
            return Current();
        Task lookUp;
        TimeSpan remaining;
        lock (_gate)
        {
            if (_lookUp.IsCompleted && Stopwatch.GetElapsedTime(_lookedUpAt) >= s_lookUpEvery)
            {
                _lookedUpAt = Stopwatch.GetTimestamp();
                _lookUp = Task.Run(CheckAsync);
            }
            lookUp = _lookUp;
            remaining = s_lookUpTimeout - Stopwatch.GetElapsedTime(_lookedUpAt);
        }
        // The timeout counts from the query's start, so that an unresponsive database does not block a thread for each
        // further request.
        if (remaining > TimeSpan.Zero)
            lookUp.Wait(remaining);
        return Current();
    }

    private sealed class Ring(SharedKeyRing owner, IKeyRing keys, long lastNumber, CancellationToken changedHere)
        : IKeyRing
    {
        private readonly IKeyRing _keys = keys;
        private volatile bool _isChangedElsewhere;

        public long LastNumber => lastNumber;

        public bool IsOutdated => _isChangedElsewhere || changedHere.IsCancellationRequested;

        public IAuthenticatedEncryptor? DefaultAuthenticatedEncryptor => _keys.DefaultAuthenticatedEncryptor;

        public Guid DefaultKeyId => _keys.DefaultKeyId;

        public void MarkOutdated() => _isChangedElsewhere = true;

        public IAuthenticatedEncryptor? GetAuthenticatedEncryptorByKeyId(Guid keyId, out bool isRevoked) =>
            _keys.GetAuthenticatedEncryptorByKeyId(keyId, out isRevoked)
            ?? owner.LookUp()._keys.GetAuthenticatedEncryptorByKeyId(keyId, out isRevoked);
    }
}
