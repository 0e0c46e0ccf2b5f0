using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Media;
using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>
/// The media room of one conference on this node's media server. It subscribes to the conference's events and applies
/// them: it removes a participant who leaves, mutes a participant who is muted, and ends when the conference no longer
/// uses this server.
/// </summary>
internal sealed class HostedMediaRoom
{
    /// <summary>
    /// How long this room stays open after the conference has moved to another node. Participants connect to the new
    /// room first, and leave this one once they receive the other participants there, or after this time.
    /// </summary>
    private static readonly TimeSpan MoveGracePeriod = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan EndRetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>How long a request waits for this node to apply the conference's newest events.</summary>
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The highest value that <see cref="MediaRoomOptions.SendersMax"/> allows.</summary>
    private const int SendersMax = 100;

    private readonly string _name;
    private readonly long _incarnationId;
    private readonly IMediaServer _server;
    private readonly RoomCalls _calls;
    private readonly CancellationTokenSource _lost = new();
    private readonly ConferenceReplica _conference = new();
    private readonly RoomConnections _connections;
    private readonly RelayDemand? _demand;
    private readonly RelayLeases? _leases;
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _moved = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="name">The conference's name.</param>
    /// <param name="server">This node's media server.</param>
    /// <param name="calls">Reads the conference's state and subscribes to its events.</param>
    /// <param name="peers">Identifies this node, and reaches the conference's other media servers.</param>
    public HostedMediaRoom(string name, IMediaServer server, RoomCalls calls, IRelayPeers peers)
    {
        _name = name;
        _incarnationId = peers.Self;
        _server = server;
        _calls = calls;
        if (server is IRelayServer { HasRelays: true } relaying)
        {
            _demand = new RelayDemand(name, relaying, peers);
            _leases = new RelayLeases(name, relaying, TimeProvider.System);
        }
        _connections = new RoomConnections(name, _incarnationId, server, _conference, _demand);
        Ended = RunAsync();
    }

    /// <summary>
    /// Completes when the room is open. It fails if the conference does not use this node, or the room cannot be
    /// opened.
    /// </summary>
    public Task Opened => _opened.Task;

    /// <summary>Completes when the conference no longer uses this node.</summary>
    public Task Moved => _moved.Task;

    /// <summary>Completes when the room has ended and its resources are released.</summary>
    public Task Ended { get; }

    /// <summary>Whether the room was lost with its media server.</summary>
    public bool IsLost => _lost.IsCancellationRequested;

    /// <summary>
    /// The conference's participants and what they send, with the number of cameras that this server forwards in their
    /// low simulcast resolution.
    /// </summary>
    public MediaUse Use => _conference.CurrentUse() with { SmallPictures = _connections.SmallPictures };

    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned => _conference.Read(conference => conference.IsPinned);

    /// <summary>The number of participants who use this server.</summary>
    public int Participants => _connections.Count;

    /// <inheritdoc cref="RelayDemand.Count" />
    public int Relays => _demand?.Count ?? 0;

    /// <summary>
    /// Passes a participant's request to the media server. The calling node has checked the request against the
    /// conference's state, so this room first waits until its own replica of that state is at least as new.
    /// </summary>
    /// <exception cref="MediaException">The request failed.</exception>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        await Opened.ConfigureAwait(false);
        return await _conference.WaitForAsync(Math.Max(call.Head, call.JoinedSeq), CatchUpTimeout).ConfigureAwait(false)
            ? await _connections.CallAsync(call).ConfigureAwait(false)
            : throw new MediaException(
                MediaFailure.Unavailable,
                $"The media node has not received the newest events of conference {_name} yet. Try again."
            );
    }

    /// <inheritdoc cref="RelayLeases.RenewAsync" />
    public Task<RelayReply> CallAsync(RelayCall call) =>
        _leases?.RenewAsync(call)
        ?? throw new MediaException(MediaFailure.Refused, "The sending node's media server has no media relays.");

    /// <summary>Ends the room because its media server is gone.</summary>
    public void MarkLost() => _lost.Cancel();

    private async Task RunAsync()
    {
        await Task.Yield();
        try
        {
            var key = ConferenceKey.Of(_name);
            var membership = await _calls.MembershipAsync(key, "", withState: true, _lost.Token).ConfigureAwait(false);
            if (membership.Conference is { } state)
                _conference.Restore(state, membership.Head);
            if (!IsUsed())
                throw new MediaException(
                    MediaFailure.NotThere,
                    membership.Conference?.Media.Node is { Length: > 0 } node
                        ? $"Conference {_name} is hosted on {node}. Reconnect its media there."
                        : $"Conference {_name} has no media node yet. Try again."
                );
            await _server
                .OpenRoomAsync(_name, new MediaRoomOptions { SendersMax = SendersMax }, OnMediaEvent, _lost.Token)
                .ConfigureAwait(false);
            _opened.SetResult();
            if (_leases is not null)
                _ = ExpireLeasesAsync(_leases);
            await SubscribeAsync(key, membership.Head).ConfigureAwait(false);
            while (!await MediaAttempt.TryAsync(() => _server.EndRoomAsync(_name)).ConfigureAwait(false))
                await Task.Delay(EndRetryDelay, _lost.Token).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            _opened.TrySetException(
                cause as MediaException
                    ?? new MediaException(
                        MediaFailure.Unavailable,
                        $"The media room of conference {_name} could not be opened: {cause.Message}",
                        cause
                    )
            );

            // Observe the exception, because there may be no caller that awaits the task.
            _ = _opened.Task.Exception;
        }
        finally
        {
            _demand?.Close();
            _moved.TrySetResult();
        }
    }

    private bool IsUsed() => _conference.Read(conference => conference.Uses(_incarnationId));

    /// <summary>Applies the conference's events, and returns when the room is no longer needed.</summary>
    private async Task SubscribeAsync(string key, long after)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_lost.Token);
        var hasMovedAway = false;
        var leaving = Task.CompletedTask;
        try
        {
            await foreach (var item in _calls.SubscribeAsync(key, after, stop.Token).ConfigureAwait(false))
            {
                _conference.Apply(item);

                // The room ends at once if the conference has ended, or no longer has any media server.
                if (
                    item.Event
                    is ConferenceEvent.Did { Act: ConferenceAct.End }
                        or ConferenceEvent.Placed { Media.IncarnationId: 0 }
                )
                    return;
                await ApplyToServerAsync(item.Event).ConfigureAwait(false);

                // Check after each event, because the conference may move back here while its participants are still
                // leaving. That cancels the wait in StopWhenEmptyAsync.
                Volatile.Write(ref hasMovedAway, !IsUsed());
                if (hasMovedAway && leaving.IsCompleted)
                    leaving = StopWhenEmptyAsync();
            }
        }
        catch (OperationCanceledException) when (!IsLost)
        {
            // The conference has moved, and its participants have left or the grace period is over.
        }
        finally
        {
            _conference.Close();
            Volatile.Write(ref hasMovedAway, false);
            await leaving.ConfigureAwait(false);
        }

        async Task StopWhenEmptyAsync()
        {
            _moved.TrySetResult();
            for (
                var since = Stopwatch.GetTimestamp();
                Volatile.Read(ref hasMovedAway);
                await Task.Delay(PollInterval).ConfigureAwait(false)
            )
            {
                var hasReceivers = _connections.HasReceivers || _leases?.HasReceivers == true;
                if (hasReceivers && Stopwatch.GetElapsedTime(since) < MoveGracePeriod)
                    continue;
                await stop.CancelAsync().ConfigureAwait(false);
                return;
            }
        }
    }

    private Task ApplyToServerAsync(RoomEvent roomEvent)
    {
        if (
            roomEvent is ConferenceEvent.Assigned(var moved, _, var to)
            && to.IncarnationId != _incarnationId
            && _connections.Serves(moved)
        )
            _ = RemoveLaterAsync(moved);
        return roomEvent switch
        {
            LeftEvent left => _connections.RemoveAsync(left.User),
            ConferenceEvent.Did { Act: ConferenceAct.Remove } did => _connections.RemoveAsync(did.Whom),
            ConferenceEvent.Did { Act: ConferenceAct.Mute or ConferenceAct.Unmute } did => _connections.MuteAsync(
                did.Whom,
                isMuted: did.Act == ConferenceAct.Mute
            ),
            ConferenceEvent.Did { Act: ConferenceAct.Unstage or ConferenceAct.Unhost } did =>
                _connections.StopUnlessOnStageAsync(did.Whom),
            _ => Task.CompletedTask,
        };
    }

    /// <summary>
    /// Removes a participant who was assigned to another server, after the grace period and unless they were assigned
    /// back.
    /// </summary>
    private async Task RemoveLaterAsync(string user)
    {
        await Task.Delay(MoveGracePeriod).ConfigureAwait(false);
        if (
            Ended.IsCompleted
            || _conference.Read(conference => conference.ServerOf(user)?.IncarnationId == _incarnationId)
        )
            return;
        await _connections.RemoveAsync(user).ConfigureAwait(false);
    }

    private async Task ExpireLeasesAsync(RelayLeases leases)
    {
        using var timer = new PeriodicTimer(RelayLink.RenewEvery);
        while (await timer.WaitForNextTickAsync().ConfigureAwait(false) && !Ended.IsCompleted)
            await leases.ExpireAsync().ConfigureAwait(false);
    }

    private void OnMediaEvent(MediaEvent mediaEvent)
    {
        if (mediaEvent is MediaRoomLost)
            MarkLost();
        else if (mediaEvent is MediaDropped { Way: MediaWay.Receiving } dropped)
            _connections.StopReceiving(dropped.Person);
        else if (mediaEvent is MediaKeyFrameWanted wanted)
            _demand?.AskForKeyFrame(wanted.Origin, wanted.Source);
    }
}
