using System.Collections.Immutable;

namespace ActorCluster.Media.Janus;

/// <summary>The streams that a room receives from other servers. Thread-safe.</summary>
/// <remarks>All go into one <see cref="RemotePublisher"/> until that is full, so a room needs few ports however often senders change.</remarks>
internal sealed class IncomingRelays(JanusRoom room, JanusLife life, RelayPorts? ports)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(2);

    private readonly SemaphoreSlim _turn = new(1, 1);
    private ImmutableList<RemotePublisher> _publishers = [];
    private ImmutableList<Relay> _relays = [];

    /// <summary>The index of the next stream of the newest publisher.</summary>
    private int _next = RemotePublisher.StreamsMax;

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
            ?? throw new MediaException(MediaFailure.Refused, "This node has no relays (Cluster:Media:RelayAddress).");
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            room.CheckOpen();
            _relays = _relays.RemoveAll(relay => relay.Origin == origin && !sources.Contains(relay.Source));
            foreach (
                var some in sources
                    .Except(From(origin).Select(relay => relay.Source))
                    .Chunk(RemotePublisher.StreamsMax)
                    .ToList()
            )
                await AddAsync(origin, some, cancel).ConfigureAwait(false);
            await RetireAsync(endpoint, cancel).ConfigureAwait(false);
            foreach (var publisher in _publishers)
                endpoint.Listen(publisher.RtcpPort, ssrc => AskForKeyFrame(publisher, ssrc));
            return
            [
                .. From(origin)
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
            _turn.Release();
        }
    }

    /// <summary>Waits for a call that is under way. The room must not be open any more, so that no other one follows.</summary>
    public async Task SettleAsync(CancellationToken cancel)
    {
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        _turn.Release();
    }

    /// <summary>The room is over.</summary>
    public void Forget()
    {
        foreach (var publisher in _publishers)
            ports?.Endpoint?.StopListening(publisher.RtcpPort);
    }

    private IEnumerable<Relay> From(long origin) => _relays.Where(relay => relay.Origin == origin);

    private void AskForKeyFrame(RemotePublisher publisher, uint ssrc)
    {
        if (_relays.Find(relay => relay.Publisher == publisher && relay.Ssrc == ssrc) is { } wanted)
            room.AskForKeyFrame(wanted.Origin, wanted.Source.Id);
    }

    private async Task AddAsync(long origin, RelaySource[] sources, CancellationToken cancel)
    {
        var isNew = _next + sources.Length > RemotePublisher.StreamsMax;
        var publisher = isNew ? new RemotePublisher(ports!.Take()) : _publishers[^1];
        var first = isNew ? 0 : _next;
        var streams = sources.Select((source, i) => (Index: first + i, Source: source)).ToList();

        // After a failure nobody knows which streams it has, so the next call begins another publisher.
        _next = RemotePublisher.StreamsMax;
        if (isNew)
            _publishers = _publishers.Add(publisher);
        var request = isNew
            ? room.Plugin.AddRemote(publisher, $"{ports!.Address}", streams)
            : room.Plugin.ExtendRemote(publisher, streams);
        var answer = await life.AdministerAsync(request, cancel).ConfigureAwait(false);
        if (isNew && answer.Error != 0)
            throw new MediaException(
                MediaFailure.Refused,
                $"Janus cannot receive relays, which need version 1.1 or newer: {answer.Reason}"
            );
        answer.OrThrow();

        // A thread of Janus enters it into the room after the answer.
        while (
            isNew
            && !(await RoomRemoval.ListAsync(life, room.Plugin, cancel).ConfigureAwait(false)).Contains(publisher.Feed)
        )
            await Task.Delay(s_poll, cancel).ConfigureAwait(false);
        _next = first + sources.Length;
        _relays = _relays.AddRange(streams.Select(stream => new Relay(origin, stream.Source, publisher, stream.Index)));
    }

    /// <summary>Removes full publishers that nobody needs. Janus would send a subscriber of one an offer that nobody has asked for.</summary>
    private async Task RetireAsync(RelayEndpoint endpoint, CancellationToken cancel)
    {
        foreach (var publisher in _publishers.SkipLast(1))
        {
            if (_relays.Exists(relay => relay.Publisher == publisher) || room.People.Receive(publisher.Feed))
                continue;
            await life.AdministerAsync(room.Plugin.RemoveRemote(publisher.Feed), cancel).ConfigureAwait(false);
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
