using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>Sends a room's streams to the servers that ask for them, for as long as they go on asking. Thread-safe.</summary>
internal sealed class RelayLeases(string room, IRelayServer server, TimeProvider time)
{
    /// <summary>A server that has crashed, or is behind a partition, cannot say that it wants nothing any more.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<long, long> _renewedAt = new();

    /// <summary>Another server gets a stream, or got one a moment ago.</summary>
    public bool HasReceivers => !_renewedAt.IsEmpty;

    /// <exception cref="MediaException">As <see cref="IRelayServer.ForwardAsync"/>.</exception>
    public async Task<RelayReply> RenewAsync(RelayCall call)
    {
        _renewedAt[call.Receiver] = time.GetTimestamp();
        await server.ForwardAsync(room, call.Receiver, call.Targets).ConfigureAwait(false);
        if (call.Targets.Count == 0)
            _renewedAt.TryRemove(call.Receiver, out _);
        await MediaAttempt.TryAsync(() => server.RefreshAsync(room, call.KeyFrames)).ConfigureAwait(false);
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
