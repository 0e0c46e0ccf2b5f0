using Akka.Actor;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>
/// An Akka.NET lease that is stored in SQLite or PostgreSQL. Use it for Akka's singletons, shards and split-brain
/// resolver, or for your own work. Thread-safe.
/// </summary>
/// <remarks>
/// On an ActorCluster node, it is configured at <see cref="ConfigPath"/>. In any other actor system, name this type as
/// <c>lease-class</c>, and the database in <c>actorcluster.store.sqlite</c> or <c>actorcluster.store.postgres</c>.
/// <para>
/// With the default settings, a holder that is paused, or whose database does not respond, loses the lease after 11 s,
/// and another node can acquire it after 12 s. If PostgreSQL ends the holder's sessions, it loses the lease after 2 s.
/// Another node can then acquire it after 3 s, or after 12 s if the server has restarted. Two nodes may both believe
/// that they hold it if an operator terminates the holder's session during a network partition.
/// </para>
/// <para>
/// Rooms use no leases, so they stay in memory during a database outage: the journal's unique key already keeps two
/// instances from both writing. In the name of this class and of the downing provider, the assembly
/// <c>ActorCluster.Core</c> works too.
/// </para>
/// </remarks>
public sealed class StoreLease : Lease
{
    /// <summary>The configuration path to pass to <c>use-lease</c> and <see cref="LeaseProvider.GetLease"/>.</summary>
    public const string ConfigPath = "actorcluster.lease";

    /// <summary>The section at <see cref="ConfigPath"/>, which a node adds as a fallback.</summary>
    internal static readonly string DefaultSettings = $$"""
        {{ConfigPath}} {
          lease-class = "{{typeof(StoreLease).AssemblyQualifiedName}}"
          heartbeat-interval = 1s
          heartbeat-timeout = 12s
        }
        """;

    /// <summary>
    /// The maximum length of a name in UTF-16 code units. It keeps a lease's name, which is a primary key, below
    /// PostgreSQL's limit of about 2,700 bytes for an index entry.
    /// </summary>
    private const int NameMax = 500;

    private readonly LeaseRenewer _renewer;

    /// <summary>Called by <see cref="LeaseProvider"/>.</summary>
    /// <exception cref="ArgumentException">A name cannot be stored, or the heartbeat interval is too short.</exception>
    public StoreLease(LeaseSettings settings, ExtendedActorSystem system)
        : base(settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        // Many leases share one statement, so one invalid name would make it fail for all.
        foreach (var name in (string[])[settings.LeaseName, settings.OwnerName])
        {
            if (name is not { Length: > 0 and <= NameMax } || name.EnumerateRunes().Any(c => c.Value is 0 or 0xFFFD))
                throw new ArgumentException(
                    $"The names of a lease and of its owner must be valid Unicode text of 1 to {NameMax} "
                        + "UTF-16 code units, without NUL or U+FFFD.",
                    nameof(settings)
                );
        }
        if (settings.TimeoutSettings.HeartbeatInterval < 2 * LeaseRenewer.Tick)
            throw new ArgumentException(
                $"heartbeat-interval is {settings.TimeoutSettings.HeartbeatInterval}; "
                    + $"give {2 * LeaseRenewer.Tick.TotalMilliseconds} ms or more.",
                nameof(settings)
            );
        _renewer = LeaseRenewer.For(system);
    }

    /// <summary>
    /// The fencing token, which grows with each acquisition; null while the lease is not held. Pass it along with each
    /// effect. The target must reject tokens lower than the highest it has seen.
    /// </summary>
    public long? Token => _renewer.TokenOf(Settings);

    /// <inheritdoc />
    public override Task<bool> Acquire() => Acquire(null);

    /// <inheritdoc />
    public override Task<bool> Acquire(Action<Exception?>? leaseLostCallback) =>
        _renewer.RequestAsync(new LeaseRequest(Settings, IsAcquire: true, leaseLostCallback));

    /// <summary>
    /// Releases the lease, which this node stops holding at once. Returns true when the database has recorded the
    /// release, even if the lease was not held.
    /// </summary>
    public override Task<bool> Release() => _renewer.RequestAsync(new LeaseRequest(Settings, IsAcquire: false, null));

    /// <summary>
    /// Returns whether the lease is held, judging by the time since its last renewal. It makes no remote call, and is
    /// also correct after a process pause.
    /// </summary>
    public override bool CheckLease() => Token is not null;
}
