using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Implements <see cref="IMediaServer"/> with a Janus WebRTC server on this node's machine. It routes each call to its
/// room and applies the time limit.
/// </summary>
internal sealed class JanusMediaServer : IMediaServer, IRelayServer, IAsyncDisposable
{
    private const string DisabledMessage =
        "This node has no media server. Set Cluster:Media:Janus to the Janus executable, for example janus.";

    private readonly JanusRooms _rooms = new();
    private readonly JanusSupervisor? _supervisor;
    private readonly RelayPorts? _ports;
    private readonly ILogger _log;

    /// <summary>Whether clients may offer loopback ICE candidates: only if the server is on loopback.</summary>
    private readonly bool _allowsLoopbackCandidates;

    /// <param name="options">This node's media settings.</param>
    /// <param name="data">The node's data folder.</param>
    /// <param name="log">Receives changes of Janus's health.</param>
    /// <param name="times">The timeouts for supervising Janus; null for the defaults.</param>
    public JanusMediaServer(MediaOptions options, string data, ILogger log, JanusTimes? times = null)
    {
        _log = log;
        _allowsLoopbackCandidates =
            IPAddress.TryParse(options.PublicAddress, out var address) && IPAddress.IsLoopback(address);
        if (!options.IsOn)
            return;
        if (options.RelayAddress.Length > 0)
            _ports = new RelayPorts(options, log);
        _supervisor = new JanusSupervisor(
            stop => JanusInstance.StartAsync(options, data, log, stop),
            _rooms,
            _ports,
            times ?? new(),
            log
        );
    }

    /// <summary>Whether Janus is configured on this node.</summary>
    public bool IsOn => _supervisor is not null;

    public bool HasRelays => _ports?.Endpoint is not null;

    public MediaStatus Status
    {
        get
        {
            var rooms = _rooms.All;
            var connections = rooms.Sum(room => room.Connections);
            return new(
                _supervisor is null ? DisabledMessage : _supervisor.Trouble,
                rooms.Count,
                connections,
                MediaLoad.Of(connections, rooms.SelectMany(room => room.Participants.ForwardedKinds())),
                MediaLoad.PerCore * Environment.ProcessorCount
            );
        }
    }

    /// <summary>The process id of Janus; 0 while no Janus that this node started is running.</summary>
    public int ProcessId => _supervisor?.Instance?.ProcessId ?? 0;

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
                        $"SendersMax is {options.SendersMax}; use 1 to 100."
                    );
                if (options.VideoKbitMax is < 64 or > 20_000)
                    throw new MediaException(
                        MediaFailure.Refused,
                        $"VideoKbitMax is {options.VideoKbitMax}; use 64 to 20,000."
                    );

                // If a room of this name was still ending, OpenAsync finishes that and returns false. The next
                // iteration then opens a new room.
                while (true)
                {
                    var janus = _supervisor?.Instance
                        ?? throw new MediaException(
                            MediaFailure.Unavailable,
                            Status.Trouble ?? "Janus has just started. Try again."
                        );
                    var janusRoom = _rooms.GetOrAdd(room, name => new JanusRoom(
                        name,
                        janus,
                        _allowsLoopbackCandidates,
                        _ports,
                        _log
                    ));
                    try
                    {
                        if (await janusRoom.OpenAsync(options, listener, stop).ConfigureAwait(false))
                            return;
                    }
                    finally
                    {
                        if (janusRoom.HasEnded)
                            _rooms.Remove(room, janusRoom);
                    }
                }
            },
            cancel
        );

    public Task EndRoomAsync(string room, CancellationToken cancel = default) =>
        CallAsync(
            async stop =>
            {
                if (_rooms.Find(room) is not { } janusRoom)
                    return;
                await janusRoom.EndAsync(stop).ConfigureAwait(false);
                _rooms.Remove(room, janusRoom);
            },
            cancel
        );

    public Task<string> PublishAsync(
        string room,
        string person,
        string offer,
        IReadOnlyList<MediaKind> kinds,
        CancellationToken cancel = default
    ) => CallAsync(stop => GetParticipant(room, person).Sender.PublishAsync(offer, kinds, stop), cancel);

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyCollection<MediaStream> streams,
        CancellationToken cancel = default
    ) =>
        CallAsync(
            stop =>
                GetParticipant(room, person)
                    .Receiver.SubscribeAsync(streams.Distinct().ToDictionary(stream => stream, _ => 0L), stop),
            cancel
        );

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyDictionary<MediaStream, long> origins
    ) => CallAsync(stop => GetParticipant(room, person).Receiver.SubscribeAsync(origins, stop), CancellationToken.None);

    public IReadOnlyList<RelaySource> SourcesIn(string room) =>
        [.. _rooms[room].Outgoing.Sources().Select(sent => sent.Source)];

    public Task ForwardAsync(string room, long receiver, IReadOnlyList<RelayTarget> targets) =>
        CallAsync(stop => _rooms[room].Outgoing.ForwardAsync(receiver, targets, stop), CancellationToken.None);

    public Task RequestKeyFramesAsync(string room, IReadOnlyCollection<string> sources) =>
        CallAsync(stop => _rooms[room].Outgoing.RequestKeyFramesAsync(sources, stop), CancellationToken.None);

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
    ) => CallAsync(stop => GetParticipant(room, person).Receiver.ChooseSmallAsync(senders, stop), cancel);

    public Task AnswerAsync(string room, string person, string answer, CancellationToken cancel = default) =>
        CallAsync(stop => GetParticipant(room, person).Receiver.AnswerAsync(answer, stop), cancel);

    public Task AddCandidatesAsync(
        string room,
        string person,
        MediaWay way,
        IReadOnlyList<string> candidates,
        CancellationToken cancel = default
    ) => CallAsync(stop => GetParticipant(room, person)[way].AddCandidatesAsync(candidates, stop), cancel);

    public Task MuteAsync(string room, MediaStream stream, bool isMuted, CancellationToken cancel = default) =>
        CallAsync(stop => _rooms[room].MuteAsync(stream, isMuted, stop), cancel);

    public Task StopAsync(string room, string person, CancellationToken cancel = default) =>
        CallAsync(stop => GetParticipant(room, person).Sender.StopAsync(stop), cancel);

    public Task RemoveAsync(string room, string person, CancellationToken cancel = default) =>
        CallAsync(
            async stop =>
            {
                if (_rooms[room].Participants.Remove(person) is not { } removed)
                    return;
                await Task.WhenAll(removed.Sender.StopAsync(stop), removed.Receiver.StopAsync(stop))
                    .ConfigureAwait(false);
            },
            cancel
        );

    public async ValueTask DisposeAsync()
    {
        if (_supervisor is not null)
            await _supervisor.DisposeAsync().ConfigureAwait(false);
        _ports?.Dispose();
    }

    private JanusParticipant GetParticipant(string room, string person)
    {
        MediaNames.Check(room, person);
        return _rooms[room].Participants[person];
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
                $"Janus did not reply within {MediaTimes.CallMax.TotalSeconds} s. "
                    + "The request may have taken effect; try again."
            );
        }
    }
}
