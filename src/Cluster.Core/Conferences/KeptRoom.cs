using System.Diagnostics;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>
/// The media room of one conference on this node. It follows the conference: a participant who leaves is removed, one who is muted
/// is not heard, and the room ends when the conference does not use this server any more.
/// </summary>
internal sealed class KeptRoom
{
    /// <summary>After a move people join the new room first, and leave this one when they see the others there, or after this time.</summary>
    private static readonly TimeSpan LeftBehindFor = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan EndAgainAfter = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CatchUpWithin = TimeSpan.FromSeconds(1);

    /// <summary>As many as a media server lets.</summary>
    private const int SendersMax = 100;

    private readonly string _name;
    private readonly long _life;
    private readonly IMediaServer _server;
    private readonly RoomCalls _calls;
    private readonly CancellationTokenSource _lost = new();
    private readonly ConferenceCopy _conference = new();
    private readonly RoomConnections _connections;
    private readonly RelayDemand? _demand;
    private readonly RelayLeases? _leases;
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _moved = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="name">Of the conference.</param>
    /// <param name="server">Has the room.</param>
    /// <param name="calls">By which the conference is followed.</param>
    /// <param name="peers">This node, and the conference's other servers.</param>
    public KeptRoom(string name, IMediaServer server, RoomCalls calls, IRelayPeers peers)
    {
        (_name, _life, _server, _calls) = (name, peers.Self, server, calls);
        if (server is IRelayServer { HasRelays: true } relaying)
        {
            _demand = new RelayDemand(name, relaying, peers);
            _leases = new RelayLeases(name, relaying, TimeProvider.System);
        }
        _connections = new RoomConnections(name, _life, server, _conference, _demand);
        Ended = KeepAsync();
    }

    /// <summary>Fails where the conference goes over another node.</summary>
    public Task Opened => _opened.Task;

    /// <summary>The conference goes over another node, or over none.</summary>
    public Task Moved => _moved.Task;

    /// <summary>Nothing of it is left.</summary>
    public Task Ended { get; }

    /// <summary>It has ended with its server.</summary>
    public bool IsLost => _lost.IsCancellationRequested;

    /// <summary>Who is there and sends, as the conference says, and how many pictures the server forwards small.</summary>
    public MediaUse Use => _conference.Use() with { SmallPictures = _connections.SmallPictures };

    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned => _conference.Read(conference => conference.IsPinned);

    /// <summary>Those who use this server.</summary>
    public int Participants => _connections.Count;

    /// <inheritdoc cref="RelayDemand.Count" />
    public int Relays => _demand?.Count ?? 0;

    /// <summary>Passes a person's request on.</summary>
    /// <exception cref="MediaException">It was not done.</exception>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        await Opened.ConfigureAwait(false);
        return await _conference.ReachAsync(Math.Max(call.Head, call.Joined), CatchUpWithin).ConfigureAwait(false)
            ? await _connections.CallAsync(call).ConfigureAwait(false)
            : throw new MediaException(
                MediaFailure.Unavailable,
                $"The media server's node lags behind conference {_name}. Ask again."
            );
    }

    /// <inheritdoc cref="RelayLeases.RenewAsync" />
    public Task<RelayReply> CallAsync(RelayCall call) =>
        _leases?.RenewAsync(call)
        ?? throw new MediaException(MediaFailure.Refused, "That node's media server has no relays.");

    /// <summary>The server is gone, and the room with it.</summary>
    public void Lose() => _lost.Cancel();

    private async Task KeepAsync()
    {
        await Task.Yield();
        try
        {
            var key = ConferenceKey.Of(_name);
            var standing = await _calls.MembershipAsync(key, "", withState: true, _lost.Token).ConfigureAwait(false);
            if (standing.Conference is { } state)
                _conference.Restore(state, standing.Head);
            if (!IsUsed())
                throw new MediaException(
                    MediaFailure.NotThere,
                    standing.Conference?.Media.Node is { Length: > 0 } node
                        ? $"Conference {_name} is hosted on {node}. Reconnect its media there."
                        : $"Conference {_name} has no media node yet. Try again."
                );
            await _server
                .OpenRoomAsync(_name, new MediaRoomOptions { SendersMax = SendersMax }, Hear, _lost.Token)
                .ConfigureAwait(false);
            _opened.SetResult();
            if (_leases is not null)
                _ = ExpireLeasesAsync(_leases);
            await FollowAsync(key, standing.Head).ConfigureAwait(false);
            while (!await MediaAttempt.TryAsync(() => _server.EndRoomAsync(_name)).ConfigureAwait(false))
                await Task.Delay(EndAgainAfter, _lost.Token).ConfigureAwait(false);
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
            _ = _opened.Task.Exception; // Whoever asks is told; nobody may be asking.
        }
        finally
        {
            _demand?.Close();
            _moved.TrySetResult();
        }
    }

    private bool IsUsed() => _conference.Read(conference => conference.Uses(_life));

    /// <summary>Returns when the room is not needed any more.</summary>
    private async Task FollowAsync(string key, long after)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_lost.Token);
        var (isElsewhere, leaving) = (false, Task.CompletedTask);
        try
        {
            await foreach (var item in _calls.FollowAsync(key, after, stop.Token).ConfigureAwait(false))
            {
                _conference.Apply(item);
                if (
                    item.Event
                    is ConferenceEvent.Did { Act: ConferenceAct.End }
                        or ConferenceEvent.Placed { Media.Life: 0 }
                )
                    return;
                await TakeAsync(item.Event).ConfigureAwait(false);
                Volatile.Write(ref isElsewhere, !IsUsed()); // It may come back while people leave.
                if (isElsewhere && leaving.IsCompleted)
                    leaving = LeaveAsync();
            }
        }
        catch (OperationCanceledException) when (!IsLost)
        {
            // Everybody has left.
        }
        finally
        {
            _conference.Close();
            Volatile.Write(ref isElsewhere, false);
            await leaving.ConfigureAwait(false);
        }

        async Task LeaveAsync()
        {
            _moved.TrySetResult();
            for (
                var since = Stopwatch.GetTimestamp();
                Volatile.Read(ref isElsewhere);
                await Task.Delay(LookEvery).ConfigureAwait(false)
            )
            {
                var isWatched = _connections.HasReceivers || _leases?.HasReceivers == true;
                if (isWatched && Stopwatch.GetElapsedTime(since) < LeftBehindFor)
                    continue;
                await stop.CancelAsync().ConfigureAwait(false);
                return;
            }
        }
    }

    private Task TakeAsync(RoomEvent happened)
    {
        if (
            happened is ConferenceEvent.Assigned(var moved, _, var to)
            && to.Life != _life
            && _connections.Serves(moved)
        )
            _ = RemoveLaterAsync(moved);
        return happened switch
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

    /// <summary>For a participant who is assigned to another server.</summary>
    private async Task RemoveLaterAsync(string person)
    {
        await Task.Delay(LeftBehindFor).ConfigureAwait(false);
        if (Ended.IsCompleted || _conference.Read(conference => conference.ServerOf(person)?.Life == _life))
            return;
        await _connections.RemoveAsync(person).ConfigureAwait(false);
    }

    private async Task ExpireLeasesAsync(RelayLeases leases)
    {
        using var timer = new PeriodicTimer(RelayLink.RenewEvery);
        while (await timer.WaitForNextTickAsync().ConfigureAwait(false) && !Ended.IsCompleted)
            await leases.ExpireAsync().ConfigureAwait(false);
    }

    private void Hear(MediaEvent happened)
    {
        if (happened is MediaRoomLost)
            Lose();
        else if (happened is MediaDropped { Way: MediaWay.Receiving } dropped)
            _connections.StopReceiving(dropped.Person);
        else if (happened is MediaKeyFrameWanted wanted)
            _demand?.AskForKeyFrame(wanted.Origin, wanted.Source);
    }
}
