using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;

namespace ActorCluster.Membership;

/// <summary>
/// The nodes to which a connection has recently broken or failed. While a node is suspected,
/// <see cref="MembershipAgent"/> checks more often whether it has crashed. Thread-safe.
/// </summary>
internal sealed class SuspectedNodes
{
    private static readonly TimeSpan SuspicionDuration = TimeSpan.FromSeconds(2);

    /// <summary>The timestamp of the last connection failure, by the address of the node's actor system.</summary>
    private readonly ConcurrentDictionary<string, long> _suspectedAt = new(StringComparer.Ordinal);

    public void Add(Address address) => _suspectedAt[address.ToString()] = Stopwatch.GetTimestamp();

    public bool Contains(Incarnation incarnation) =>
        _suspectedAt.TryGetValue(incarnation.Address, out var since)
        && Stopwatch.GetElapsedTime(since) < SuspicionDuration;

    /// <summary>Whether any incarnation of the snapshot is suspected and not down yet.</summary>
    public bool AnyIn(MembershipSnapshot snapshot) =>
        !_suspectedAt.IsEmpty && snapshot.Incarnations.Any(row => row.State != IncarnationState.Down && Contains(row));

    public void RemoveExpired()
    {
        foreach (var expired in _suspectedAt.Where(entry => Stopwatch.GetElapsedTime(entry.Value) >= SuspicionDuration))
            _suspectedAt.TryRemove(expired);
    }
}
