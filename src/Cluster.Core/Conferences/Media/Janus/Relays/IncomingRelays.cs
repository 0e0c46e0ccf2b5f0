using System.Collections.Immutable;

namespace ActorCluster.Media.Janus;

/// <summary>The media relays that a room receives from other servers. Thread-safe.</summary>
/// <remarks>
/// All streams go into one <see cref="RemotePublisher"/> until it is full, so a room needs few ports however often its
/// senders change.
/// </remarks>
internal sealed class IncomingRelays(JanusRoom room, JanusInstance janus, RelayPorts? ports)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(2);

    private readonly SemaphoreSlim _gate = new(1, 1);
    private ImmutableList<RemotePublisher> _publishers = [];
    private ImmutableList<Relay> _relays = [];

    /// <summary>
    /// The index that the next stream gets in the newest publisher. At <see cref="RemotePublisher.StreamsMax"/>, the
    /// next stream needs a new publisher.
    /// </summary>
    private int _nextIndex = RemotePublisher.StreamsMax;

    public FeedStream? Find(MediaStream stream, long origin) =>
        _relays.Find(relay => relay.Origin == origin && relay.Source.Stream == stream)?.Stream;

    public IEnumerable<FeedStream> AllOf(MediaStream stream) =>
        _relays.Where(relay => relay.Source.Stream == stream).Select(relay => relay.Stream);

    public bool IsSimulcast(FeedStream stream) =>
        _relays.Exists(relay => relay.Stream == stream && relay.Source.Format.IsSimulcast);

    /// <inheritdoc cref="IRelayServer.ReceiveAsync" />
    public async Task<IReadOnlyList<RelayTarget>> ReceiveAsync(
        long origin,
        IReadOnlyList<RelaySource> sources,
        CancellationToken cancel
    )
    {
        var endpoint = ports?.Endpoint
            ?? throw new MediaException(MediaFailure.Refused, "Media relays are off (Cluster:Media:RelayAddress).");
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            room.CheckOpen();
            _relays = _relays.RemoveAll(relay => relay.Origin == origin && !sources.Contains(relay.Source));
            var newSources = sources.Except(RelaysFrom(origin).Select(relay => relay.Source));
            foreach (var chunk in newSources.Chunk(RemotePublisher.StreamsMax).ToList())
                await AddAsync(origin, chunk, cancel).ConfigureAwait(false);
            await RemoveUnusedPublishersAsync(endpoint, cancel).ConfigureAwait(false);
            foreach (var publisher in _publishers)
                endpoint.Listen(publisher.RtcpPort, ssrc => AskForKeyFrame(publisher, ssrc));
            return
            [
                .. RelaysFrom(origin)
                    .Select(relay => new RelayTarget(
                        relay.Source.Id,
                        $"{ports.Address}",
                        relay.Publisher.Port,
                        endpoint.Own.Port,
                        relay.Ssrc
                    )),
            ];
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>
    /// Waits for a running call to finish. The room must no longer be open, so that no further call follows.
    /// </summary>
    public async Task WaitUntilIdleAsync(CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        _gate.Release();
    }

    /// <summary>Stops listening for key frame requests, once the room has ended.</summary>
    public void StopListening()
    {
        foreach (var publisher in _publishers)
            ports?.Endpoint?.StopListening(publisher.RtcpPort);
    }

    private IEnumerable<Relay> RelaysFrom(long origin) => _relays.Where(relay => relay.Origin == origin);

    private void AskForKeyFrame(RemotePublisher publisher, uint ssrc)
    {
        if (_relays.Find(relay => relay.Publisher == publisher && relay.Ssrc == ssrc) is { } wanted)
            room.AskForKeyFrame(wanted.Origin, wanted.Source.Id);
    }

    private async Task AddAsync(long origin, RelaySource[] sources, CancellationToken cancel)
    {
        var isNew = _nextIndex + sources.Length > RemotePublisher.StreamsMax;
        var publisher = isNew ? new RemotePublisher(ports!.AllocatePair()) : _publishers[^1];
        var first = isNew ? 0 : _nextIndex;
        var streams = sources.Select((source, i) => (Index: first + i, Source: source)).ToList();

        // After a failure the publisher's streams are unknown, so the next call must start another publisher.
        _nextIndex = RemotePublisher.StreamsMax;
        if (isNew)
            _publishers = _publishers.Add(publisher);
        var request = isNew
            ? room.Plugin.AddRemote(publisher, $"{ports!.Address}", streams)
            : room.Plugin.ExtendRemote(publisher, streams);
        var reply = await janus.AdministerAsync(request, cancel).ConfigureAwait(false);
        if (isNew && reply.Error != 0)
            throw new MediaException(
                MediaFailure.Refused,
                $"Janus cannot receive relays, which need version 1.1 or newer: {reply.Reason}"
            );
        reply.OrThrow();

        // Janus adds a new publisher to the room on another thread, after the reply, so wait until it is listed.
        while (
            isNew
            && !(await RoomRemoval.ListAsync(janus, room.Plugin, cancel).ConfigureAwait(false)).Contains(publisher.Feed)
        )
            await Task.Delay(s_poll, cancel).ConfigureAwait(false);
        _nextIndex = first + sources.Length;
        _relays = _relays.AddRange(streams.Select(stream => new Relay(origin, stream.Source, publisher, stream.Index)));
    }

    /// <summary>
    /// Removes the publishers that have no relays and no subscribers, except the newest, which takes further streams.
    /// Removing one with a subscriber would make Janus send that subscriber an unrequested offer.
    /// </summary>
    private async Task RemoveUnusedPublishersAsync(RelayEndpoint endpoint, CancellationToken cancel)
    {
        foreach (var publisher in _publishers.SkipLast(1))
        {
            if (
                _relays.Exists(relay => relay.Publisher == publisher)
                || room.Participants.HasSubscribers(publisher.Feed)
            )
                continue;
            await janus.AdministerAsync(room.Plugin.RemoveRemote(publisher.Feed), cancel).ConfigureAwait(false);
            endpoint.StopListening(publisher.RtcpPort);
            _publishers = _publishers.Remove(publisher);
        }
    }

    private sealed record Relay(long Origin, RelaySource Source, RemotePublisher Publisher, int Index)
    {
        public FeedStream Stream { get; } = Publisher.StreamAt(Index);

        public uint Ssrc => RemotePublisher.SsrcOf(Index);
    }
}
