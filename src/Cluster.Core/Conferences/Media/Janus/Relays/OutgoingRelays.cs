using System.Net;
using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>The media relays that a room sends to other servers. Thread-safe.</summary>
internal sealed class OutgoingRelays(JanusRoom room, JanusInstance janus, RelayPorts? ports)
{
    private const int SimulcastLayers = 3;

    private readonly SemaphoreSlim _gate = new(1, 1);

    /// <summary>The relays that each receiving server has requested, by its node incarnation.</summary>
    private readonly Dictionary<long, IReadOnlyList<RelayTarget>> _targets = [];

    /// <summary>The relays that Janus was last confirmed to forward; null if unknown.</summary>
    private HashSet<Forwarding>? _confirmed = [];

    /// <summary>Distinguishes this room's source ids from those of an earlier room with the same name.</summary>
    private readonly long _generation = Random.Shared.NextInt64(1L << 40);

    /// <summary>
    /// Returns the streams that can be relayed, each with its id in Janus. After a sender reconnects, their streams are
    /// left out until the new connection delivers media.
    /// </summary>
    public IEnumerable<(RelaySource Source, FeedStream FeedStream)> Sources()
    {
        foreach (var (stream, feedStream) in room.Feeds.Streams)
        {
            if (room.Participants.Find(stream.Person)?.Sender is not { } sender || sender.Feed != feedStream.Feed)
                continue;
            var connectionNumber = feedStream.Feed[feedStream.Feed.LastIndexOf('#')..];
            var id = $"{_generation:x}{connectionNumber}/{feedStream.Mid.GetHashCode(StringComparison.Ordinal):x}";
            yield return (new RelaySource(stream, id, sender.FormatOf(stream.Kind)), feedStream);
        }
    }

    /// <inheritdoc cref="IRelayServer.ForwardAsync" />
    public async Task ForwardAsync(long receiver, IReadOnlyList<RelayTarget> targets, CancellationToken cancel)
    {
        var probeEndpoint = targets is [var first, ..]
            ? new IPEndPoint(IPAddress.Parse(first.Address), first.ProbePort)
            : null;
        var isUnreachable = probeEndpoint is not null && ports?.Endpoint?.Probe(probeEndpoint) != true;
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (targets.Count == 0 || isUnreachable)
                _targets.Remove(receiver);
            else
                _targets[receiver] = targets;
            await ReconcileAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _gate.Release();
        }

        if (isUnreachable)
            throw new MediaException(
                MediaFailure.Refused,
                $"UDP packets do not reach {probeEndpoint}. Open Cluster:Media:RelayPorts between the nodes."
            );
    }

    public async Task RequestKeyFramesAsync(IReadOnlyCollection<string> sources, CancellationToken cancel)
    {
        foreach (var (source, feedStream) in Sources().Where(sent => sources.Contains(sent.Source.Id)))
        {
            if (room.Participants.Find(source.Stream.Person)?.Sender.Handle is { } sender)
                await sender.AskAsync(VideoRoom.RequestKeyFrame(feedStream.Mid), cancel).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Makes Janus's RTP forwarders match the wanted relays. It starts the missing forwarders first, and then stops the
    /// surplus ones. The order matters because a request for the higher simulcast layers always starts a forwarder of
    /// the lowest layer too, which may duplicate an existing one.
    /// </summary>
    private async Task ReconcileAsync(CancellationToken cancel)
    {
        var wanted = Sources()
            .Join(
                _targets.Values.SelectMany(targets => targets),
                sent => sent.Source.Id,
                target => target.Source,
                (sent, target) =>
                    new Forwarding(
                        sent.FeedStream,
                        target,
                        sent.Source.Format.IsSimulcast && !target.IsSmall ? SimulcastLayers : 1
                    )
            )
            .ToHashSet();
        if (_confirmed?.SetEquals(wanted) == true)
            return;
        _confirmed = null;
        var actual = (await ListAsync(cancel).ConfigureAwait(false)).Select(running => running.Forwarder).ToHashSet();
        foreach (var missing in wanted.Where(forwarding => !actual.IsSupersetOf(forwarding.Forwarders)))
            await AskAsync(room.Plugin.Forward(missing), cancel).ConfigureAwait(false);

        var needed = wanted.SelectMany(forwarding => forwarding.Forwarders).ToHashSet();
        foreach (var (forwarder, id) in await ListAsync(cancel).ConfigureAwait(false))
        {
            if (!needed.Remove(forwarder))
                await AskAsync(room.Plugin.StopForwarder(forwarder.Feed, id), cancel).ConfigureAwait(false);
        }
        if (needed.Count == 0)
            _confirmed = wanted;
    }

    /// <summary>
    /// Sends a request, and ignores that its feed is gone: a sender may have left, and their forwarders with them.
    /// </summary>
    private async Task AskAsync(JsonObject request, CancellationToken cancel)
    {
        var reply = await janus.AdministerAsync(request, cancel).ConfigureAwait(false);
        if (reply.Error != JanusErrors.NoSuchFeed)
            reply.OrThrow();
    }

    private async Task<List<(Forwarder Forwarder, long Id)>> ListAsync(CancellationToken cancel)
    {
        var listed = (
            await janus.AdministerAsync(room.Plugin.ListForwarders(), cancel).ConfigureAwait(false)
        ).OrThrow();
        List<(Forwarder Forwarder, long Id)> forwarders = [];
        foreach (var publisher in listed.Data.Items("publishers"))
        {
            foreach (var item in publisher.Items("forwarders"))
            {
                var forwarder = new Forwarder(
                    publisher.Text("publisher_id") ?? "",
                    item.Text("host") ?? "",
                    item.Number("port"),
                    item.Number("ssrc")
                );
                forwarders.Add((forwarder, item.Number("stream_id")));
            }
        }

        return forwarders;
    }
}

/// <summary>A media relay as its origin sends it, with the number of its simulcast layers.</summary>
internal sealed record Forwarding(FeedStream Source, RelayTarget Target, int Layers)
{
    public IEnumerable<Forwarder> Forwarders =>
        Enumerable
            .Range(0, Layers)
            .Select(layer => new Forwarder(Source.Feed, Target.Address, Target.Port, Target.Ssrc + layer));
}

/// <summary>An RTP forwarder, as Janus lists it. It sends one simulcast layer of a media relay.</summary>
internal readonly record struct Forwarder(string Feed, string Address, long Port, long Ssrc);
