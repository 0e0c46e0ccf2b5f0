using System.Net;
using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>The streams that a room sends to other servers. Thread-safe.</summary>
internal sealed class OutgoingRelays(JanusRoom room, JanusLife life, RelayPorts? ports)
{
    private const int SimulcastSizes = 3;

    private readonly SemaphoreSlim _turn = new(1, 1);
    private readonly Dictionary<long, IReadOnlyList<RelayTarget>> _targets = [];

    /// <summary>What Janus was last found to forward; null if that is not known.</summary>
    private HashSet<Forwarding>? _confirmed = [];

    /// <summary>Tells this room's sources from those of an earlier room of the same name.</summary>
    private readonly long _generation = Random.Shared.NextInt64(1L << 40);

    /// <summary>A sender with a new connection is left out until that one flows.</summary>
    public IEnumerable<(RelaySource Source, FeedStream At)> Sources()
    {
        foreach (var (stream, at) in room.Feeds.Streams)
        {
            if (room.People.Find(stream.Person)?.Sender is not { } sender || sender.Feed != at.Feed)
                continue;
            var id =
                $"{_generation:x}{at.Feed[at.Feed.LastIndexOf('#')..]}/{at.Mid.GetHashCode(StringComparison.Ordinal):x}";
            yield return (new RelaySource(stream, id, sender.FormatOf(stream.Kind)), at);
        }
    }

    /// <inheritdoc cref="IRelayServer.ForwardAsync" />
    public async Task ForwardAsync(long receiver, IReadOnlyList<RelayTarget> targets, CancellationToken cancel)
    {
        var probed = targets is [var first, ..]
            ? new IPEndPoint(IPAddress.Parse(first.Address), first.ProbePort)
            : null;
        var isCut = probed is not null && ports?.Endpoint?.Reaches(probed) != true;
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (targets.Count == 0 || isCut)
                _targets.Remove(receiver);
            else
                _targets[receiver] = targets;
            await ReconcileAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }

        if (isCut)
            throw new MediaException(
                MediaFailure.Refused,
                $"UDP does not reach {probed}. Open Cluster:Media:RelayPorts between the nodes."
            );
    }

    public async Task RefreshAsync(IReadOnlyCollection<string> sources, CancellationToken cancel)
    {
        foreach (var (source, at) in Sources().Where(sent => sources.Contains(sent.Source.Id)))
        {
            if (room.People.Find(source.Stream.Person)?.Sender.Handle is { } sender)
                await sender.AskAsync(VideoRoom.Refresh(at.Mid), cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Starts first and then stops, because more sizes come only together with a second forwarder of the small one.</summary>
    private async Task ReconcileAsync(CancellationToken cancel)
    {
        var wanted = Sources()
            .Join(
                _targets.Values.SelectMany(targets => targets),
                sent => sent.Source.Id,
                target => target.Source,
                (sent, target) =>
                    new Forwarding(
                        sent.At,
                        target,
                        sent.Source.Format.IsSimulcast && !target.IsSmall ? SimulcastSizes : 1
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

    /// <summary>A sender may have left meanwhile, and their forwarders with them.</summary>
    private async Task AskAsync(JsonObject request, CancellationToken cancel)
    {
        var answer = await life.AdministerAsync(request, cancel).ConfigureAwait(false);
        if (answer.Error != JanusErrors.NoSuchFeed)
            answer.OrThrow();
    }

    private async Task<List<(Forwarder Forwarder, long Id)>> ListAsync(CancellationToken cancel)
    {
        var listed = (await life.AdministerAsync(room.Plugin.ListForwarders(), cancel).ConfigureAwait(false)).OrThrow();
        return
        [
            .. listed
                .Data.Items("publishers")
                .SelectMany(sender =>
                    sender
                        .Items("forwarders")
                        .Select(one =>
                            (
                                new Forwarder(
                                    sender.Text("publisher_id") ?? "",
                                    one.Text("host") ?? "",
                                    one.Number("port"),
                                    one.Number("ssrc")
                                ),
                                one.Number("stream_id")
                            )
                        )
                ),
        ];
    }
}

/// <summary>A relay as the origin sends it, in one or more sizes.</summary>
internal sealed record Forwarding(FeedStream Source, RelayTarget Target, int Sizes)
{
    public IEnumerable<Forwarder> Forwarders =>
        Enumerable
            .Range(0, Sizes)
            .Select(size => new Forwarder(Source.Feed, Target.Address, Target.Port, Target.Ssrc + size));
}

/// <summary>One size of a relay, as Janus lists it.</summary>
internal readonly record struct Forwarder(string Feed, string Address, long Port, long Ssrc);
