using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>
/// Relays a media room's streams to the servers that request them. Each receiving server holds a lease, which it renews
/// by repeating its request. Thread-safe.
/// </summary>
internal sealed class RelayLeases(string room, IRelayServer server, TimeProvider time)
{
    /// <summary>
    /// The lifetime of a lease. Leases must expire, because a receiving server that has crashed or is unreachable
    /// cannot cancel its relays.
    /// </summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(5);

    /// <summary>The timestamp of each receiving server's last renewal, by its node incarnation.</summary>
    private readonly ConcurrentDictionary<long, long> _renewedAt = new();

    /// <summary>Whether any other server holds a lease.</summary>
    public bool HasReceivers => !_renewedAt.IsEmpty;

    /// <summary>
    /// Renews the calling server's lease, and forwards the streams in <see cref="RelayCall.Targets"/> to it. The reply
    /// describes those of <see cref="RelayCall.Wanted"/> that are being sent.
    /// </summary>
    /// <exception cref="MediaException">As <see cref="IRelayServer.ForwardAsync"/>.</exception>
    public async Task<RelayReply> RenewAsync(RelayCall call)
    {
        _renewedAt[call.Receiver] = time.GetTimestamp();
        await server.ForwardAsync(room, call.Receiver, call.Targets).ConfigureAwait(false);
        if (call.Targets.Count == 0)
            _renewedAt.TryRemove(call.Receiver, out _);
        await MediaAttempt.TryAsync(() => server.RequestKeyFramesAsync(room, call.KeyFrames)).ConfigureAwait(false);
        var wanted = call.Wanted.ToHashSet();
        return new RelayReply([.. server.SourcesIn(room).Where(source => wanted.Contains(source.Stream))]);
    }

    /// <summary>Ends the relays whose lease has expired. After a failure, the next call tries again.</summary>
    public async Task ExpireAsync()
    {
        foreach (var lease in _renewedAt.Where(lease => time.GetElapsedTime(lease.Value) > Duration))
        {
            if (await MediaAttempt.TryAsync(() => server.ForwardAsync(room, lease.Key, [])).ConfigureAwait(false))
                _renewedAt.TryRemove(lease);
        }
    }
}
