using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <summary>
/// Supervises the media rooms of this node, and reports the state and load of its media server to placement.
/// </summary>
/// <remarks>The name of this class is a log category, and must not change.</remarks>
internal sealed class MediaKeeper : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long after a crash the server is reported as absent, even if it has restarted. Its conferences are then
    /// placed on another node if possible, which is faster than waiting for the restart.
    /// </summary>
    private static readonly TimeSpan CrashCooldown = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long a stopping node waits for its conferences to move. A conference that has not moved by then is assumed
    /// to fit on no other node.
    /// </summary>
    private static readonly TimeSpan MoveTimeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, HostedMediaRoom> _rooms = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stop = new();
    private readonly IMediaServer _server;
    private readonly IMediaRooms _placement;
    private readonly Action<IEntityMessage> _tell;
    private readonly long _incarnationId;
    private readonly IRelayPeers _peers;
    private readonly IRoomHost _host;
    private readonly Func<DateTimeOffset?> _drainDeadline;
    private readonly ILogger _log;
    private readonly RoomCalls _calls;
    private readonly SemaphoreSlim _wake = new(0);
    private readonly Task _reporting;

    /// <summary>The timestamp of the server's last crash. It starts far in the past.</summary>
    private long _crashedAt = long.MinValue / 2;
    private volatile bool _isLeaving;

    /// <param name="server">This node's media server.</param>
    /// <param name="placement">Receives the reports.</param>
    /// <param name="host">Lets the rooms subscribe to their conferences.</param>
    /// <param name="tell">Sends a one-way message to a conference.</param>
    /// <param name="peers">Identifies this node, and reaches the media servers of other nodes.</param>
    /// <param name="drainDeadline">
    /// Returns the deadline by which this node must be drained; null if it is not draining.
    /// </param>
    /// <param name="log">Receives failures of the reports.</param>
    public MediaKeeper(
        IMediaServer server,
        IMediaRooms placement,
        IRoomHost host,
        Action<IEntityMessage> tell,
        IRelayPeers peers,
        Func<DateTimeOffset?> drainDeadline,
        ILogger log
    )
    {
        _server = server;
        _placement = placement;
        _tell = tell;
        _incarnationId = peers.Self;
        _drainDeadline = drainDeadline;
        _log = log;
        _calls = new RoomCalls(host);
        _peers = peers;
        _host = host;
        _reporting = Task.Run(ReportAsync);
    }

    public IEnumerable<HostedMediaRoom> OpenRooms => _rooms.Values.Where(room => room.Opened.IsCompletedSuccessfully);

    /// <summary>
    /// Handles another server's relay request. Never throws. It opens no room; only a participant's request does.
    /// </summary>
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

    /// <summary>Handles a participant's request, and opens the conference's room if necessary. Never throws.</summary>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        try
        {
            return await GetOrOpenRoom(call.Conference).CallAsync(call).ConfigureAwait(false);
        }
        catch (MediaException failure)
        {
            return MediaReply.Failed(failure.Kind, failure.Message);
        }
    }

    /// <summary>
    /// Asks all conferences to move to other nodes, and waits up to <see cref="MoveTimeout"/> for that. Then waits
    /// until this node's rooms of the moved conferences have ended.
    /// </summary>
    public async Task LeaveAsync()
    {
        _isLeaving = true;
        await Task.WhenAny(Task.WhenAll(_rooms.Values.Select(room => room.Moved)), Task.Delay(MoveTimeout))
            .ConfigureAwait(false);
        await Task.WhenAll(_rooms.Values.Where(room => room.Moved.IsCompleted).Select(room => room.Ended))
            .ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _reporting.ConfigureAwait(false);
        foreach (var (_, room) in _rooms)
            room.MarkLost();
        _calls.Dispose();
        _stop.Dispose();
    }

    private HostedMediaRoom GetOrOpenRoom(string conference)
    {
        lock (_rooms)
        {
            if (_rooms.TryGetValue(conference, out var known))
                return known;
            var room = _rooms[conference] = new HostedMediaRoom(conference, _server, _calls, _peers);
            _ = RemoveWhenEndedAsync(conference, room);
            return room;
        }
    }

    private async Task RemoveWhenEndedAsync(string conference, HostedMediaRoom room)
    {
        await room.Ended.ConfigureAwait(false);
        _rooms.TryRemove(KeyValuePair.Create(conference, room));
        if (!room.IsLost || _stop.IsCancellationRequested)
            return;
        if (_server.Status.IsHealthy)
        {
            // The server still works, so only this room is lost.
            _tell(new MediaRoomEvicted(ConferenceKey.Of(conference), _incarnationId, IsLost: true));
            return;
        }
        Volatile.Write(ref _crashedAt, Stopwatch.GetTimestamp());
        _wake.Release();
    }

    /// <summary>
    /// Reports the server's state periodically, and at once when the state changes or a drain's deadline passes.
    /// </summary>
    private async Task ReportAsync()
    {
        (MediaServerState State, bool MayKeepPinned, bool HasRelays)? reported = null;
        var reportedAt = 0L;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var drainDeadline = _drainDeadline();
                var state = CurrentState(isDraining: drainDeadline is not null);

                // Pinned conferences stay on a draining node, but not beyond the drain's deadline.
                var isDrainOverdue = drainDeadline <= DateTimeOffset.UtcNow;
                var mayKeepPinned = !_isLeaving && state != MediaServerState.None && !isDrainOverdue;

                var hasRelays = _server is IRelayServer { HasRelays: true };
                if (
                    (state, mayKeepPinned, hasRelays) != reported
                    || Stopwatch.GetElapsedTime(reportedAt) >= ReportEvery
                )
                {
                    var report = CreateReport(state, mayKeepPinned, hasRelays);
                    var isLost = state == MediaServerState.None;
                    foreach (var conference in await _placement.ReportAsync(report).ConfigureAwait(false))
                        _tell(new MediaRoomEvicted(ConferenceKey.Of(conference), _incarnationId, isLost));
                    reported = (state, mayKeepPinned, hasRelays);
                    reportedAt = Stopwatch.GetTimestamp();
                }
            }
            catch (Exception cause)
            {
                // The node logs a database outage elsewhere.
                if (cause is not StoreUnavailableException)
                    _log.ReportFailed(cause);
            }
            await ((Task)_wake.WaitAsync(TimerAlignment.UntilNextTick(PollInterval), _stop.Token)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
        }
    }

    private MediaServerState CurrentState(bool isDraining)
    {
        if (!_server.Status.IsHealthy || Stopwatch.GetElapsedTime(Volatile.Read(ref _crashedAt)) < CrashCooldown)
            return MediaServerState.None;
        return _isLeaving || isDraining ? MediaServerState.Drains : MediaServerState.Serves;
    }

    private MediaReport CreateReport(MediaServerState state, bool mayKeepPinned, bool hasRelays)
    {
        var uses = _rooms
            .Where(room => room.Value.Opened.IsCompletedSuccessfully)
            .ToDictionary(room => room.Key, room => room.Value.Use, StringComparer.Ordinal);
        var pinned = _rooms
            .Where(room => mayKeepPinned && room.Value.IsPinned)
            .Select(room => room.Key)
            .ToHashSet(StringComparer.Ordinal);
        var relays = hasRelays
            ? _rooms.ToDictionary(room => room.Key, room => room.Value.Relays, StringComparer.Ordinal)
            : null;
        return new MediaReport(_incarnationId, state, uses) { PinnedConferences = pinned, Relays = relays };
    }
}
