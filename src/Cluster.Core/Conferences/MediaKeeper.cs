using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <summary>The media rooms of this node, and what the cluster is told of its media server.</summary>
internal sealed class MediaKeeper : IAsyncDisposable
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(10);

    /// <summary>So long after a crash conferences go elsewhere, if they can: that is sooner than the next start.</summary>
    private static readonly TimeSpan AvoidedFor = TimeSpan.FromSeconds(1);

    /// <summary>A conference that has no other node by then finds none.</summary>
    private static readonly TimeSpan MovedWithin = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, KeptRoom> _rooms = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stop = new();
    private readonly IMediaServer _server;
    private readonly IMediaRooms _places;
    private readonly Action<IEntityMessage> _tell;
    private readonly long _life;
    private readonly IRelayPeers _peers;
    private readonly IRoomHost _host;
    private readonly Func<DateTimeOffset?> _emptyBy;
    private readonly ILogger _log;
    private readonly RoomCalls _calls;
    private readonly SemaphoreSlim _wake = new(0);
    private readonly Task _reporting;
    private long _crashedAt = long.MinValue / 2;
    private volatile bool _isLeaving;

    /// <param name="server">Beside this node.</param>
    /// <param name="places">Where conferences are.</param>
    /// <param name="host">By which conferences are followed.</param>
    /// <param name="tell">Sends a message to a conference.</param>
    /// <param name="peers">This node, and the media servers of others.</param>
    /// <param name="emptyBy">When this node should carry none any more; null: it does not drain.</param>
    /// <param name="log">For the operator.</param>
    public MediaKeeper(
        IMediaServer server,
        IMediaRooms places,
        IRoomHost host,
        Action<IEntityMessage> tell,
        IRelayPeers peers,
        Func<DateTimeOffset?> emptyBy,
        ILogger log
    )
    {
        (_server, _places, _tell, _life, _emptyBy, _log, _calls) = (
            server,
            places,
            tell,
            peers.Self,
            emptyBy,
            log,
            new RoomCalls(host)
        );
        _peers = peers;
        _host = host;
        _reporting = Task.Run(ReportAsync);
    }

    public IEnumerable<KeptRoom> OpenRooms => _rooms.Values.Where(room => room.Opened.IsCompletedSuccessfully);

    /// <summary>What another server asks; never throws. Only a participant opens a room.</summary>
    public async Task<RelayReply> CallAsync(RelayCall call)
    {
        try
        {
            return _rooms.GetValueOrDefault(call.Conference) is { Opened.IsCompletedSuccessfully: true } room
                ? await room.CallAsync(call).ConfigureAwait(false)
                : new RelayReply([], MediaFailure.NotThere);
        }
        catch (MediaException failure)
        {
            return new RelayReply([], failure.Kind, failure.Message);
        }
    }

    /// <summary>What a person asks; never throws.</summary>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        try
        {
            return await RoomOf(call.Conference).CallAsync(call).ConfigureAwait(false);
        }
        catch (MediaException failure)
        {
            return MediaReply.Failed(failure.Kind, failure.Message);
        }
    }

    /// <summary>Sends all conferences to other nodes; returns when their people are there.</summary>
    public async Task LeaveAsync()
    {
        _isLeaving = true;
        await Task.WhenAny(Task.WhenAll(_rooms.Values.Select(room => room.Moved)), Task.Delay(MovedWithin))
            .ConfigureAwait(false);
        await Task.WhenAll(_rooms.Values.Where(room => room.Moved.IsCompleted).Select(room => room.Ended))
            .ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _reporting.ConfigureAwait(false);
        foreach (var (_, room) in _rooms)
            room.Lose();
        _calls.Dispose();
        _stop.Dispose();
    }

    private KeptRoom RoomOf(string conference)
    {
        lock (_rooms)
        {
            if (_rooms.TryGetValue(conference, out var known))
                return known;
            var room = _rooms[conference] = new KeptRoom(conference, _server, _calls, _peers);
            _ = ForgetAsync(conference, room);
            return room;
        }
    }

    private async Task ForgetAsync(string conference, KeptRoom room)
    {
        await room.Ended.ConfigureAwait(false);
        _rooms.TryRemove(KeyValuePair.Create(conference, room));
        if (!room.IsLost || _stop.IsCancellationRequested)
            return;
        if (_server.Status.IsHealthy)
        {
            _tell(new MediaLeaves(ConferenceKey.Of(conference), _life, IsLost: true)); // This room alone.
            return;
        }
        Volatile.Write(ref _crashedAt, Stopwatch.GetTimestamp());
        _wake.Release();
    }

    /// <summary>Tells the store how the server is, at once when that changes or a drain's time is over, and conferences that they should leave.</summary>
    private async Task ReportAsync()
    {
        var (said, at) = (((MediaServerState, bool, bool)?)null, 0L);
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var emptyBy = _emptyBy();
                var state =
                    !_server.Status.IsHealthy || Stopwatch.GetElapsedTime(Volatile.Read(ref _crashedAt)) < AvoidedFor
                        ? MediaServerState.None
                    : _isLeaving || emptyBy is not null ? MediaServerState.Drains
                    : MediaServerState.Serves;
                var hasTime = !_isLeaving && state != MediaServerState.None && !(emptyBy <= DateTimeOffset.UtcNow);
                var hasRelays =
                    _server is IRelayServer { HasRelays: true } && _host.MemberWithout(ConferenceWire.Stages) is null;
                if ((state, hasTime, hasRelays) != said || Stopwatch.GetElapsedTime(at) >= ReportEvery)
                {
                    var uses = _rooms
                        .Where(r => r.Value.Opened.IsCompletedSuccessfully)
                        .ToDictionary(r => r.Key, r => r.Value.Use, StringComparer.Ordinal);
                    var staying = _rooms
                        .Where(r => hasTime && r.Value.IsPinned)
                        .Select(r => r.Key)
                        .ToHashSet(StringComparer.Ordinal);
                    var relays = hasRelays
                        ? _rooms.ToDictionary(r => r.Key, r => r.Value.Relays, StringComparer.Ordinal)
                        : null;
                    var report = new MediaReport(_life, state, uses) { Staying = staying, Relays = relays };
                    foreach (var conference in await _places.ReportAsync(report).ConfigureAwait(false))
                        _tell(new MediaLeaves(ConferenceKey.Of(conference), _life, state == MediaServerState.None));
                    (said, at) = ((state, hasTime, hasRelays), Stopwatch.GetTimestamp());
                }
            }
            catch (Exception cause)
            {
                if (cause is not StoreUnavailableException)
                    _log.ReportFailed(cause); // The node says that the store is away.
            }
            await ((Task)_wake.WaitAsync(Beat.Until(LookEvery), _stop.Token)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
        }
    }
}
