using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>What the participants of a room receive from other servers. A relay exists while at least one of them wants it. Thread-safe.</summary>
internal sealed class RelayDemand(string room, IRelayServer server, IRelayPeers peers)
{
    /// <summary>A subscription goes on without the streams of a server that takes longer. The client asks for them again.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<Wish>> _wishes = new(StringComparer.Ordinal);
    private readonly Dictionary<long, RelayLink> _links = [];
    private bool _isClosed;

    /// <summary>How many streams come from other servers.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
                return _links.Values.Sum(link => link.Count);
        }
    }

    /// <summary>Sets all that a participant receives, after the relays for it are there.</summary>
    /// <param name="person">The receiver.</param>
    /// <param name="origins">The server of each stream; 0 for this one.</param>
    /// <param name="small">The senders of whose cameras the small picture is enough.</param>
    /// <exception cref="MediaException">As <see cref="IMediaServer.SubscribeAsync"/>.</exception>
    public async Task<MediaOffer> SubscribeAsync(
        string person,
        IReadOnlyDictionary<MediaStream, long> origins,
        IReadOnlyList<string> small
    )
    {
        if (origins.Count > MediaStream.ReceivedMax)
            throw MediaStream.TooMany(origins.Count);
        List<Wish> wishes =
        [
            .. origins
                .Where(stream => stream.Value != 0)
                .Select(stream => new Wish(
                    stream.Value,
                    stream.Key,
                    stream.Key.Kind == MediaKind.Camera && small.Contains(stream.Key.Person)
                )),
        ];
        var rounds = Set(person, wishes);
        await ((Task)Task.WhenAll(rounds.Values))
            .WaitAsync(s_patience)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Without a round, a relay may be that of a sender's former connection.
        var current = origins.Where(stream =>
            stream.Value == 0 || rounds.GetValueOrDefault(stream.Value) is { IsCompleted: true, Result: true }
        );
        return await server.SubscribeAsync(room, person, current.ToDictionary()).ConfigureAwait(false);
    }

    public void Forget(string person) => _ = Set(person, []);

    /// <summary>Ends all relays. A subscription that is under way starts no new one.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            foreach (var person in _wishes.Keys.ToList())
                Forget(person);
        }
    }

    public void AskForKeyFrame(long origin, string source)
    {
        lock (_lock)
            _links.GetValueOrDefault(origin)?.AskForKeyFrame(source);
    }

    /// <summary>Returns the next round of each origin of the new wishes.</summary>
    private Dictionary<long, Task<bool>> Set(string person, List<Wish> wishes)
    {
        lock (_lock)
        {
            _wishes.Remove(person, out var former);
            if (_isClosed)
                wishes = [];
            if (wishes.Count > 0)
                _wishes[person] = wishes;
            foreach (var origin in (former ?? []).Select(wish => wish.Origin).Distinct())
                _ = _links.GetValueOrDefault(origin)?.ReconcileAsync();
            return wishes
                .Select(wish => wish.Origin)
                .Distinct()
                .ToDictionary(origin => origin, origin => LinkTo(origin).ReconcileAsync());
        }
    }

    private RelayLink LinkTo(long origin)
    {
        if (_links.TryGetValue(origin, out var known))
            return known;
        var link = _links[origin] = new RelayLink(room, origin, server, peers);
        _ = Task.Run(() => link.RunAsync(() => WantedOf(origin), () => TryEnd(origin)));
        return link;
    }

    private Dictionary<MediaStream, bool> WantedOf(long origin)
    {
        lock (_lock)
        {
            return _wishes
                .Values.SelectMany(wishes => wishes)
                .Where(wish => wish.Origin == origin)
                .GroupBy(wish => wish.Stream)
                .ToDictionary(same => same.Key, same => same.All(wish => wish.IsSmall));
        }
    }

    private bool TryEnd(long origin)
    {
        lock (_lock)
            return WantedOf(origin).Count == 0 && _links.Remove(origin);
    }

    private readonly record struct Wish(long Origin, MediaStream Stream, bool IsSmall);
}
