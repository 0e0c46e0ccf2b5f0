using System.Diagnostics;
using Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.KeyManagement.Internal;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Caches the Data Protection keys, and follows what any node creates or revokes. Thread-safe.</summary>
/// <remarks>
/// The framework's own cache notices another node's change only after a day, and answers with revoked keys while it reloads.
/// Here a ring that is known to be outdated is never used. While the database is unavailable, the last ring stays in use.
/// </remarks>
/// <param name="repository">Where the keys are.</param>
/// <param name="manager">Tells of changes that this node makes.</param>
/// <param name="read">Reads a new ring by the framework's rules, which may create a key.</param>
internal sealed class SharedKeyRing(KeyRepository repository, IKeyManager manager, Func<IKeyRing> read)
    : IKeyRingProvider,
        IDisposable,
        IAsyncDisposable
{
    /// <summary>A load may have begun before the change, and the next may create a key.</summary>
    private const int LoadsMax = 3;

    private static readonly TimeSpan s_checkEvery = TimeSpan.FromSeconds(1);

    /// <summary>Keys also become active and expire without a write.</summary>
    private static readonly TimeSpan s_reloadEvery = TimeSpan.FromMinutes(5);

    /// <summary>Anybody can send a token with an unknown key, so that must not cost a query each time.</summary>
    private static readonly TimeSpan s_lookUpEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_lookUpWithin = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly PeriodicTimer _clock = new(s_checkEvery);
    private volatile Ring? _ring;
    private volatile bool _isUnavailable;
    private Task<Ring>? _loading;
    private Task? _watching;
    private Task _lookUp = Task.CompletedTask;
    private long _lookedUpAt;

    /// <summary>Takes the place of the framework's cache wherever a <see cref="KeyRepository"/> holds the keys.</summary>
    public static void AddTo(IServiceCollection services)
    {
        // It would read the keys at the start, when the database may not be there yet. The first request does as well.
        if (Registered("DataProtectionHostedService") is { } early)
            services.Remove(early);
        if (Registered("KeyRingProvider") is not { ImplementationType: { } stock } cache)
            return;
        services.Remove(cache);
        services.AddSingleton(provider =>
        {
            var manager = provider.GetRequiredService<IKeyManager>();
            return
                provider.GetRequiredService<IOptions<KeyManagementOptions>>().Value.XmlRepository
                    is KeyRepository repository
                ? new SharedKeyRing(repository, manager, () =>
                    Stock(new AutomaticKeys(manager, repository)).GetCurrentKeyRing()
                )
                : Stock(manager);

            IKeyRingProvider Stock(IKeyManager keys) =>
                (IKeyRingProvider)ActivatorUtilities.CreateInstance(provider, stock, keys);
        });

        ServiceDescriptor? Registered(string type) =>
            services.FirstOrDefault(service => !service.IsKeyedService && service.ImplementationType?.Name == type);
    }

    public IKeyRing GetCurrentKeyRing() => Current();

    public void Dispose() => StopAsync().GetAwaiter().GetResult();

    public ValueTask DisposeAsync() => new(StopAsync());

    /// <summary>Waits for the queries under way, which would otherwise open the database after the host has stopped.</summary>
    private async Task StopAsync()
    {
        _clock.Dispose();
        Task running;
        lock (_gate)
            running = Task.WhenAll(_lookUp, _watching ?? Task.CompletedTask, _loading ?? Task.CompletedTask);
        await running.WaitAsync(s_lookUpWithin).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private Ring Current()
    {
        var ring = _ring ?? LoadAsync().GetAwaiter().GetResult();
        for (var loads = 0; ring.IsOutdated && loads < LoadsMax; loads++)
            ring = LoadAsync().GetAwaiter().GetResult();
        return ring;
    }

    /// <summary>Callers share one load, and its failure.</summary>
    private Task<Ring> LoadAsync()
    {
        lock (_gate)
        {
            if (_loading is { IsCompleted: false })
                return _loading;
            using var detached = ExecutionContext.SuppressFlow(); // The watch must not keep the first request alive.
            _watching ??= Task.Run(WatchAsync);
            return _loading = Task.Run(async () =>
            {
                var changedHere = manager.GetCacheExpirationToken();
                var last = await repository.LastNumberAsync().ConfigureAwait(false);
                return _ring = new Ring(this, read(), last, changedHere);
            });
        }
    }

    private async Task WatchAsync()
    {
        Ring? replaced = null;
        var reloadedAt = Stopwatch.GetTimestamp();
        while (await _clock.WaitForNextTickAsync().ConfigureAwait(false))
        {
            await CheckAsync().ConfigureAwait(false);
            if (_isUnavailable || _ring is not { } ring)
                continue;
            if ((!ring.IsOutdated || ring == replaced) && Stopwatch.GetElapsedTime(reloadedAt) < s_reloadEvery)
                continue;
            replaced = ring; // If this fails, requests try again.
            reloadedAt = Stopwatch.GetTimestamp();
            await ((Task)LoadAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The framework logs the cause.
        }
    }

    private async Task CheckAsync()
    {
        if (_ring is not { } ring)
            return;
        try
        {
            if (await repository.LastNumberAsync().ConfigureAwait(false) != ring.LastNumber)
                ring.Outdate();
            _isUnavailable = false;
        }
        catch (Exception)
        {
            _isUnavailable = true; // The node reports that itself, and no failure may end the watch.
        }
    }

    /// <summary>The ring after a look at the database, for a key that another node may have created a moment ago.</summary>
    private Ring LookUp()
    {
        if (_isUnavailable)
            return Current();
        Task lookUp;
        TimeSpan left;
        lock (_gate)
        {
            if (_lookUp.IsCompleted && Stopwatch.GetElapsedTime(_lookedUpAt) >= s_lookUpEvery)
            {
                _lookedUpAt = Stopwatch.GetTimestamp();
                _lookUp = Task.Run(CheckAsync);
            }
            lookUp = _lookUp;
            left = s_lookUpWithin - Stopwatch.GetElapsedTime(_lookedUpAt);
        }
        // Counted from the query's start, so that a silent database does not block a thread for each further request.
        if (left > TimeSpan.Zero)
            lookUp.Wait(left);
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

        public void Outdate() => _isChangedElsewhere = true;

        public IAuthenticatedEncryptor? GetAuthenticatedEncryptorByKeyId(Guid keyId, out bool isRevoked) =>
            _keys.GetAuthenticatedEncryptorByKeyId(keyId, out isRevoked)
            ?? owner.LookUp()._keys.GetAuthenticatedEncryptorByKeyId(keyId, out isRevoked);
    }
}
