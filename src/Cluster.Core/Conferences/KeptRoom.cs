using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>The media room of one conference on this node. It follows the conference: who leaves it leaves the room, who is muted is not heard, and it ends with it.</summary>
internal sealed class KeptRoom
{
    /// <summary>After a move people join the new room first, and leave this one when they see the others there. Who has not by then sees no new picture until he does.</summary>
    private static readonly TimeSpan LeftBehindFor = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan EndAgainAfter = TimeSpan.FromSeconds(1);

    /// <summary>As many as a media server lets.</summary>
    private const int SendersMax = 100;

    private readonly string _name;
    private readonly long _life;
    private readonly IMediaServer _server;
    private readonly RoomCalls _calls;
    private readonly CancellationTokenSource _lost = new();
    private readonly Conference _conference = new();

    /// <summary>Those who receive, each with the number of their small pictures.</summary>
    private readonly ConcurrentDictionary<string, int> _receiving = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _moved = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="name">Of the conference.</param>
    /// <param name="life">Of this node.</param>
    /// <param name="server">Has the room.</param>
    /// <param name="calls">By which the conference is followed.</param>
    public KeptRoom(string name, long life, IMediaServer server, RoomCalls calls)
    {
        (_name, _life, _server, _calls) = (name, life, server, calls);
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
    public MediaUse Use
    {
        get => field with { SmallPictures = _receiving.Values.Sum() };
        private set;
    }

    /// <inheritdoc cref="Conference.IsPinned" />
    public bool IsPinned { get; private set; }

    /// <summary>Passes a person's request on.</summary>
    /// <exception cref="MediaException">It was not done.</exception>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        await Opened.ConfigureAwait(false);
        var reply = await PassAsync(call.Person, call.Request).ConfigureAwait(false);
        // He may have been removed while his request was on its way, and this would let him in again.
        if (Find(call.Person) is not { } person || person.Standing == PersonStanding.Here || person.Since <= call.Joined) return reply;
        await RemoveAsync(call.Person).ConfigureAwait(false);
        throw new MediaException(MediaFailure.Refused, $"You are not in conference {_name} any more.");
    }

    /// <summary>The server is gone, and the room with it.</summary>
    public void Lose() => _lost.Cancel();

    private async Task<MediaReply> PassAsync(string person, MediaRequest request)
    {
        switch (request)
        {
            case MediaRequest.Publish publish:
                var answer = await _server.PublishAsync(_name, person, publish.Offer, publish.Kinds).ConfigureAwait(false);
                if (Find(person)?.IsMuted == true) await TryAsync(() => _server.MuteAsync(_name, new MediaStream(person, MediaKind.Audio), isMuted: true)).ConfigureAwait(false); // A new connection is heard.
                return new MediaReply(answer);
            case MediaRequest.Subscribe subscribe:
                var offer = await _server.SubscribeAsync(_name, person, subscribe.Streams).ConfigureAwait(false);
                if (offer.Sections.IsEmpty) _receiving.TryRemove(person, out _);
                else _receiving[person] = await _server.ChooseSmallAsync(_name, person, subscribe.Small).ConfigureAwait(false);
                return new MediaReply(offer.Sdp) { IsNew = offer.IsNew, Sections = offer.Sections };
            case MediaRequest.Answer given:
                await _server.AnswerAsync(_name, person, given.Sdp).ConfigureAwait(false);
                return new MediaReply();
            case MediaRequest.Candidates candidates:
                await _server.AddCandidatesAsync(_name, person, candidates.Way, candidates.Found).ConfigureAwait(false);
                return new MediaReply();
            default:
                await _server.StopAsync(_name, person).ConfigureAwait(false);
                return new MediaReply();
        }
    }

    private Person? Find(string person)
    {
        lock (_conference) return _conference.Find(person);
    }

    private async Task KeepAsync()
    {
        await Task.Yield();
        try
        {
            var key = ConferenceKey.Of(_name);
            var standing = await _calls.MembershipAsync(key, "", withState: true, _lost.Token).ConfigureAwait(false);
            if (standing.Conference is not { } state || state.Media.Life != _life)
                throw new MediaException(MediaFailure.NotThere, standing.Conference?.Media.Node is { Length: > 0 } node ? $"Conference {_name} is hosted on {node}. Reconnect its media there." : $"Conference {_name} has no media node yet. Try again.");
            lock (_conference) _conference.Restore(new RoomSnapshot(null, [], [], state));
            Note();
            await _server.OpenRoomAsync(_name, new MediaRoomOptions { SendersMax = SendersMax }, Hear, _lost.Token).ConfigureAwait(false);
            _opened.SetResult();
            await FollowAsync(key, standing.Head).ConfigureAwait(false);
            while (!await TryAsync(() => _server.EndRoomAsync(_name)).ConfigureAwait(false)) await Task.Delay(EndAgainAfter, _lost.Token).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            _opened.TrySetException(cause as MediaException ?? new MediaException(MediaFailure.Unavailable, $"The media room of conference {_name} could not be opened: {cause.Message}", cause));
            _ = _opened.Task.Exception; // Whoever asks is told; nobody may be asking.
        }
        finally
        {
            _moved.TrySetResult();
        }
    }

    /// <summary>Returns when the room is not needed any more.</summary>
    private async Task FollowAsync(string key, long after)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_lost.Token);
        var (isElsewhere, leaving) = (false, Task.CompletedTask);
        try
        {
            await foreach (var item in _calls.FollowAsync(key, after, stop.Token).ConfigureAwait(false))
            {
                lock (_conference) _conference.Apply(item.Event, item.Seq);
                Note();
                switch (item.Event)
                {
                    case LeftEvent(var user):
                        await RemoveAsync(user).ConfigureAwait(false);
                        break;
                    case ConferenceEvent.Did { Act: ConferenceAct.Remove } removed:
                        await RemoveAsync(removed.Whom).ConfigureAwait(false);
                        break;
                    case ConferenceEvent.Did { Act: ConferenceAct.Mute or ConferenceAct.Unmute } muted:
                        await TryAsync(() => _server.MuteAsync(_name, new MediaStream(muted.Whom, MediaKind.Audio), muted.Act == ConferenceAct.Mute)).ConfigureAwait(false);
                        break;
                    case ConferenceEvent.Did { Act: ConferenceAct.End }:
                        return;
                    case ConferenceEvent.Placed(var media):
                        Volatile.Write(ref isElsewhere, media.Life != _life); // It may come back while people leave.
                        if (media.Life == 0) return;
                        if (isElsewhere && leaving.IsCompleted) leaving = LeaveAsync();
                        break;
                }
            }
        }
        catch (OperationCanceledException) when (!IsLost)
        {
            // Everybody has left.
        }
        finally
        {
            Volatile.Write(ref isElsewhere, false);
            await leaving.ConfigureAwait(false);
        }

        async Task LeaveAsync()
        {
            _moved.TrySetResult();
            for (var since = Stopwatch.GetTimestamp(); Volatile.Read(ref isElsewhere); await Task.Delay(LookEvery).ConfigureAwait(false))
            {
                if (!_receiving.IsEmpty && Stopwatch.GetElapsedTime(since) < LeftBehindFor) continue;
                await stop.CancelAsync().ConfigureAwait(false);
                return;
            }
        }
    }

    private Task RemoveAsync(string person)
    {
        _receiving.TryRemove(person, out _);
        return TryAsync(() => _server.RemoveAsync(_name, person));
    }

    private void Hear(MediaEvent happened)
    {
        if (happened is MediaRoomLost) Lose();
        else if (happened is MediaDropped { Way: MediaWay.Receiving } dropped) _receiving.TryRemove(dropped.Person, out _);
    }

    private void Note()
    {
        lock (_conference)
        {
            var here = _conference.StateFor("")!.People.Where(p => p.Standing == PersonStanding.Here).ToList();
            IsPinned = _conference.IsPinned;
            Use = new MediaUse(here.Count, Sending(MediaKinds.Audio), Sending(MediaKinds.Camera), Sending(MediaKinds.Screen));

            int Sending(MediaKinds kind) => here.Count(p => (p.Sends & kind) != 0);
        }
    }

    /// <summary>What fails here is gone already, or is mended by the person's next request.</summary>
    private static async Task<bool> TryAsync(Func<Task> deed)
    {
        try
        {
            await deed().ConfigureAwait(false);
            return true;
        }
        catch (MediaException)
        {
            return false;
        }
    }
}
