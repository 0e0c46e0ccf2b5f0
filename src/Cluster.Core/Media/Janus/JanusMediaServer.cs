using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>Janus beside this node. Finds the room that a call is for and gives each call its deadline.</summary>
internal sealed class JanusMediaServer : IMediaServer, IRelayServer, IAsyncDisposable
{
    private const string Off =
        "This node carries no media. Set Cluster:Media:Janus to the program of Janus, for example janus.";

    private readonly JanusRooms _rooms = new();
    private readonly JanusKeeper? _keeper;
    private readonly RelayPorts? _ports;
    private readonly ILogger _log;
    private readonly bool _takesLoopback;

    /// <param name="options">Settings of this node.</param>
    /// <param name="data">The node's data folder.</param>
    /// <param name="log">Where to say how Janus is.</param>
    /// <param name="times">When it counts as silent.</param>
    public JanusMediaServer(MediaOptions options, string data, ILogger log, JanusTimes? times = null)
    {
        (_log, _takesLoopback) = (
            log,
            IPAddress.TryParse(options.PublicAddress, out var own) && IPAddress.IsLoopback(own)
        );
        if (!options.IsOn)
            return;
        if (options.RelayAddress.Length > 0)
            _ports = new RelayPorts(options, log);
        _keeper = new JanusKeeper(
            stop => JanusLife.BeginAsync(options, data, log, stop),
            _rooms,
            _ports,
            times ?? new(),
            log
        );
    }

    /// <summary>The settings give this node a Janus.</summary>
    public bool IsOn => _keeper is not null;

    public bool HasRelays => _ports?.Endpoint is not null;

    public MediaStatus Status
    {
        get
        {
            var rooms = _rooms.All;
            var connections = rooms.Sum(r => r.Connections);
            return new(
                _keeper is null ? Off : _keeper.Trouble,
                rooms.Count,
                connections,
                MediaLoad.Of(connections, rooms.SelectMany(r => r.People.Forwarded())),
                MediaLoad.PerCore * Environment.ProcessorCount
            );
        }
    }

    /// <summary>The process of Janus; 0 while there is none of our own.</summary>
    public int Process => _keeper?.Life?.Process ?? 0;

    public Task OpenRoomAsync(
        string room,
        MediaRoomOptions options,
        Action<MediaEvent> listener,
        CancellationToken cancel = default
    ) =>
        CallAsync(
            async stop =>
            {
                MediaNames.Check(room);
                if (options.SendersMax is < 1 or > 100)
                    throw new MediaException(
                        MediaFailure.Refused,
                        $"SendersMax is {options.SendersMax}; give 1 to 100."
                    );
                if (options.VideoKbitMax is < 64 or > 20_000)
                    throw new MediaException(
                        MediaFailure.Refused,
                        $"VideoKbitMax is {options.VideoKbitMax}; give 64 to 20,000."
                    );
                while (true)
                {
                    var life = _keeper?.Life
                        ?? throw new MediaException(
                            MediaFailure.Unavailable,
                            Status.Trouble ?? "Janus has just started. Ask again."
                        );
                    var open = _rooms.GetOrAdd(room, name => new JanusRoom(name, life, _takesLoopback, _ports, _log));
                    try
                    {
                        if (await open.OpenAsync(options, listener, stop).ConfigureAwait(false))
                            return;
                    }
                    finally
                    {
                        if (open.IsOver)
                            _rooms.Remove(room, open);
                    }
                }
            },
            cancel
        );

    public Task EndRoomAsync(string room, CancellationToken cancel = default) =>
        CallAsync(
            async stop =>
            {
                if (_rooms.Find(room) is not { } open)
                    return;
                await open.EndAsync(stop).ConfigureAwait(false);
                _rooms.Remove(room, open);
            },
            cancel
        );

    public Task<string> PublishAsync(
        string room,
        string person,
        string offer,
        IReadOnlyList<MediaKind> kinds,
        CancellationToken cancel = default
    ) => CallAsync(stop => Find(room, person).Sender.PublishAsync(offer, kinds, stop), cancel);

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyCollection<MediaStream> streams,
        CancellationToken cancel = default
    ) =>
        CallAsync(
            stop =>
                Find(room, person)
                    .Receiver.SubscribeAsync(streams.Distinct().ToDictionary(stream => stream, _ => 0L), stop),
            cancel
        );

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyDictionary<MediaStream, long> origins
    ) => CallAsync(stop => Find(room, person).Receiver.SubscribeAsync(origins, stop), CancellationToken.None);

    public IReadOnlyList<RelaySource> SourcesIn(string room) =>
        [.. _rooms[room].Outgoing.Sources().Select(sent => sent.Source)];

    public Task ForwardAsync(string room, long receiver, IReadOnlyList<RelayTarget> targets) =>
        CallAsync(stop => _rooms[room].Outgoing.ForwardAsync(receiver, targets, stop), CancellationToken.None);

    public Task RefreshAsync(string room, IReadOnlyCollection<string> sources) =>
        CallAsync(stop => _rooms[room].Outgoing.RefreshAsync(sources, stop), CancellationToken.None);

    public Task<IReadOnlyList<RelayTarget>> ReceiveAsync(
        string room,
        long origin,
        IReadOnlyList<RelaySource> sources
    ) => CallAsync(stop => _rooms[room].Incoming.ReceiveAsync(origin, sources, stop), CancellationToken.None);

    public Task<int> ChooseSmallAsync(
        string room,
        string person,
        IReadOnlyCollection<string> senders,
        CancellationToken cancel = default
    ) => CallAsync(stop => Find(room, person).Receiver.ChooseSmallAsync(senders, stop), cancel);

    public Task AnswerAsync(string room, string person, string answer, CancellationToken cancel = default) =>
        CallAsync(stop => Find(room, person).Receiver.AnswerAsync(answer, stop), cancel);

    public Task AddCandidatesAsync(
        string room,
        string person,
        MediaWay way,
        IReadOnlyList<string> candidates,
        CancellationToken cancel = default
    ) => CallAsync(stop => Find(room, person)[way].AddAsync(candidates, stop), cancel);

    public Task MuteAsync(string room, MediaStream stream, bool isMuted, CancellationToken cancel = default) =>
        CallAsync(stop => _rooms[room].MuteAsync(stream, isMuted, stop), cancel);

    public Task StopAsync(string room, string person, CancellationToken cancel = default) =>
        CallAsync(stop => Find(room, person).Sender.StopAsync(stop), cancel);

    public Task RemoveAsync(string room, string person, CancellationToken cancel = default) =>
        CallAsync(
            async stop =>
            {
                if (_rooms[room].People.Remove(person) is not { } removed)
                    return;
                await Task.WhenAll(removed.Sender.StopAsync(stop), removed.Receiver.StopAsync(stop))
                    .ConfigureAwait(false);
            },
            cancel
        );

    public async ValueTask DisposeAsync()
    {
        if (_keeper is not null)
            await _keeper.DisposeAsync().ConfigureAwait(false);
        _ports?.Dispose();
    }

    private JanusPerson Find(string room, string person)
    {
        MediaNames.Check(room, person);
        return _rooms[room].People[person];
    }

    private static Task CallAsync(Func<CancellationToken, Task> call, CancellationToken cancel) =>
        CallAsync(
            async stop =>
            {
                await call(stop).ConfigureAwait(false);
                return true;
            },
            cancel
        );

    private static async Task<T> CallAsync<T>(Func<CancellationToken, Task<T>> call, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(MediaTimes.CallMax);
        try
        {
            return await call(limit.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new MediaException(
                MediaFailure.Unavailable,
                $"Janus gave no answer within {MediaTimes.CallMax.TotalSeconds} s. It may have been done; ask again."
            );
        }
    }
}
