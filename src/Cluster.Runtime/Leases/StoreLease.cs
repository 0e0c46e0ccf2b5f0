using Akka.Actor;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>
/// A lease of Akka.NET in SQLite or PostgreSQL, for its singletons, shards and resolver, and for work of your own. Thread-safe.
/// </summary>
/// <remarks>
/// A node has it at <see cref="ConfigPath"/>. Another system names it as <c>lease-class</c>, and the database as
/// <c>actorcluster.store.sqlite</c> or <c>.postgres</c>.
/// </remarks>
public sealed class StoreLease : Lease
{
    /// <summary>What <c>use-lease</c> and <see cref="LeaseProvider.GetLease"/> take.</summary>
    public const string ConfigPath = "actorcluster.lease";

    /// <summary>The section at <see cref="ConfigPath"/>, which a node adds as a fallback.</summary>
    internal static readonly string DefaultSettings = $$"""
        {{ConfigPath}} {
          lease-class = "{{typeof(StoreLease).AssemblyQualifiedName}}"
          heartbeat-interval = 1s
          heartbeat-timeout = 12s
        }
        """;

    private const int NameMax = 500; // PostgreSQL's index takes 2,700 bytes.

    private readonly LeaseRenewer _keeper;

    /// <summary>Called by <see cref="LeaseProvider"/>.</summary>
    /// <exception cref="ArgumentException">A name cannot be stored, or renewals are asked for too often.</exception>
    public StoreLease(LeaseSettings settings, ExtendedActorSystem system)
        : base(settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        // Many share a statement, which one bad name would fail for all.
        foreach (var name in (string[])[settings.LeaseName, settings.OwnerName])
        {
            if (name is not { Length: > 0 and <= NameMax } || name.EnumerateRunes().Any(c => c.Value is 0 or 0xFFFD))
                throw new ArgumentException(
                    $"Names of a lease and of its owner have 1 to {NameMax} whole characters, and no NUL.",
                    nameof(settings)
                );
        }
        if (settings.TimeoutSettings.HeartbeatInterval < 2 * LeaseRenewer.Tick)
            throw new ArgumentException(
                $"heartbeat-interval is {settings.TimeoutSettings.HeartbeatInterval}; give {2 * LeaseRenewer.Tick.TotalMilliseconds} ms or more.",
                nameof(settings)
            );
        _keeper = LeaseRenewer.Of(system);
    }

    /// <summary>
    /// Higher with each new holding; null while the lease is not held. Hand it on with effects, and refuse there what has a lower
    /// one than was seen.
    /// </summary>
    public long? Token => _keeper.TokenOf(Settings);

    /// <inheritdoc />
    public override Task<bool> Acquire() => Acquire(null);

    /// <inheritdoc />
    public override Task<bool> Acquire(Action<Exception?>? leaseLostCallback) =>
        _keeper.AskAsync(new LeaseWish(Settings, Takes: true, leaseLostCallback));

    /// <summary>
    /// Releases the lease, which this node stops holding at once. Returns true when the database has recorded the release, even
    /// if the lease was not held.
    /// </summary>
    public override Task<bool> Release() => _keeper.AskAsync(new LeaseWish(Settings, Takes: false, null));

    /// <summary>
    /// Whether it is held, by the time that has passed since it was renewed: right also in a process that was frozen. Asks
    /// nobody.
    /// </summary>
    public override bool CheckLease() => Token is not null;
}
