using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>
/// Tracks which streams the participants of a media room want from other servers. A media relay exists while at least
/// one participant wants its stream. Thread-safe.
/// </summary>
/// <remarks>
/// A stream's <i>origin</i> is the node incarnation whose server its sender uses. A <see cref="RelayLink"/> for each
/// origin <i>reconciles</i> the relays: it makes them match the wanted streams.
/// </remarks>
internal sealed class RelayDemand(string room, IRelayServer server, IRelayPeers peers)
{
    /// <summary>
    /// How long a subscription waits for an origin. It then continues without that origin's streams, and the client
    /// requests them again.
    /// </summary>
    private static readonly TimeSpan s_originTimeout = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<WantedStream>> _wantedByUser = new(StringComparer.Ordinal);
    private readonly Dictionary<long, RelayLink> _links = [];
    private bool _isClosed;

    /// <summary>The number of streams that come from other servers.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
                return _links.Values.Sum(link => link.Count);
        }
    }

    /// <summary>Sets up the relays that a participant needs, and then replaces all of their subscriptions.</summary>
    /// <param name="user">The receiving user.</param>
    /// <param name="origins">The origin of each stream; 0 for this server.</param>
    /// <param name="small">The senders whose cameras are wanted only in their low simulcast resolution.</param>
    /// <exception cref="MediaException">As <see cref="IMediaServer.SubscribeAsync"/>.</exception>
    public async Task<MediaOffer> SubscribeAsync(
        string user,
        IReadOnlyDictionary<MediaStream, long> origins,
        IReadOnlyList<string> small
    )
    {
        if (origins.Count > MediaStream.ReceivedMax)
            throw MediaStream.TooMany(origins.Count);
        List<WantedStream> wantedStreams =
        [
            .. origins
                .Where(stream => stream.Value != 0)
                .Select(stream => new WantedStream(
                    stream.Value,
                    stream.Key,
                    stream.Key.Kind == MediaKind.Camera && small.Contains(stream.Key.Person)
                )),
        ];
        var reconciliations = SetWanted(user, wantedStreams);
        await ((Task)Task.WhenAll(reconciliations.Values))
            .WaitAsync(s_originTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Skip origins whose reconciliation has not succeeded: their relays may belong to a sender's previous
        // connection.
        var current = origins.Where(stream =>
            stream.Value == 0 || reconciliations.GetValueOrDefault(stream.Value) is { IsCompleted: true, Result: true }
        );
        return await server.SubscribeAsync(room, user, current.ToDictionary()).ConfigureAwait(false);
    }

    public void Forget(string user) => _ = SetWanted(user, []);

    /// <summary>Ends all relays. A subscription that is still running starts no new relay.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            foreach (var user in _wantedByUser.Keys.ToList())
                Forget(user);
        }
    }

    public void AskForKeyFrame(long origin, string source)
    {
        lock (_lock)
            _links.GetValueOrDefault(origin)?.AskForKeyFrame(source);
    }

    /// <summary>
    /// Replaces the streams that a user wants. Returns, for each of their origins, the task of its next reconciliation.
    /// </summary>
    private Dictionary<long, Task<bool>> SetWanted(string user, List<WantedStream> wantedStreams)
    {
        lock (_lock)
        {
            _wantedByUser.Remove(user, out var previous);
            if (_isClosed)
                wantedStreams = [];
            if (wantedStreams.Count > 0)
                _wantedByUser[user] = wantedStreams;
            foreach (var origin in (previous ?? []).Select(wanted => wanted.Origin).Distinct())
                _ = _links.GetValueOrDefault(origin)?.ReconcileAsync();
            return wantedStreams
                .Select(wanted => wanted.Origin)
                .Distinct()
                .ToDictionary(origin => origin, origin => GetOrStartLink(origin).ReconcileAsync());
        }
    }

    private RelayLink GetOrStartLink(long origin)
    {
        if (_links.TryGetValue(origin, out var known))
            return known;
        var link = _links[origin] = new RelayLink(room, origin, server, peers);
        _ = Task.Run(() => link.RunAsync(() => WantedFrom(origin), () => TryEnd(origin)));
        return link;
    }

    /// <summary>
    /// Returns the streams wanted from an origin, each with whether its low resolution is enough for all receivers.
    /// </summary>
    private Dictionary<MediaStream, bool> WantedFrom(long origin)
    {
        lock (_lock)
        {
            return _wantedByUser
                .Values.SelectMany(wantedStreams => wantedStreams)
                .Where(wanted => wanted.Origin == origin)
                .GroupBy(wanted => wanted.Stream)
                .ToDictionary(group => group.Key, group => group.All(wanted => wanted.IsSmall));
        }
    }

    private bool TryEnd(long origin)
    {
        lock (_lock)
            return WantedFrom(origin).Count == 0 && _links.Remove(origin);
    }

    private readonly record struct WantedStream(long Origin, MediaStream Stream, bool IsSmall);
}
