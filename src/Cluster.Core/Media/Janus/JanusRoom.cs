using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>A room of one Janus, with a session of its own: what goes wrong there is no other room's matter.</summary>
internal sealed class JanusRoom
{
    // We take part ourselves, without sending, to hear who does. No person can have this name.
    private const string OwnFeed = "#0";

    private readonly string _name;
    private readonly JanusLife _life;
    private readonly ILogger _log;
    private readonly SemaphoreSlim _turn = new(1, 1);
    private readonly Lock _lock = new();
    private readonly Dictionary<long, (JanusEnd End, JanusHandle Handle)> _ends = [];
    private Action<MediaEvent> _listener = _ => { };
    private long _session,
        _observer,
        _number;
    private volatile State _state;

    public JanusRoom(string name, JanusLife life, bool takesLoopback, RelayPorts? ports, ILogger log)
    {
        (_name, _life, _log) = (name, life, log);
        Plugin = new(name, life.Place.Secret);
        People = new(person => new JanusPerson(this, person, takesLoopback));
        Incoming = new(this, life, ports);
        Outgoing = new(this, life, ports);
    }

    private enum State
    {
        New,
        Open,
        Ending,
        Over,
    }

    public bool IsOver => _state == State.Over;

    public VideoRoom Plugin { get; }

    public RoomPeople People { get; }

    public IncomingRelays Incoming { get; }

    public OutgoingRelays Outgoing { get; }

    /// <summary>Who sends what.</summary>
    public RoomFeeds Feeds { get; private set; } = RoomFeeds.Empty;

    /// <summary>Of people, up to two each.</summary>
    public int Connections
    {
        get
        {
            lock (_lock)
                return _ends.Count;
        }
    }

    /// <summary>Opens it, or takes new options and another listener. False where it was being ended: then it is over now.</summary>
    public async Task<bool> OpenAsync(MediaRoomOptions options, Action<MediaEvent> listener, CancellationToken cancel)
    {
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (_state == State.Ending)
                await FinishAsync(cancel).ConfigureAwait(false);
            if (_state == State.Over)
                return false;
            if (_state == State.New)
                await BeginAsync(options, cancel).ConfigureAwait(false);
            else
                (await _life.AdministerAsync(Plugin.Edit(options), cancel).ConfigureAwait(false)).OrThrow();
            lock (_lock)
            {
                if (_state == State.Over)
                    throw new MediaException(MediaFailure.Unavailable, "Janus ended just now. Open the room again.");
                (_state, _listener) = (State.Open, listener);
                Tell(new MediaSending(_name, [.. Feeds.Streams.Keys]));
            }
            return true;
        }
        catch when (_state == State.New)
        {
            _state = State.Over; // What Janus has of it goes when the room is opened next.
            _life.Forget(_session);
            throw;
        }
        finally
        {
            _turn.Release();
        }
    }

    public async Task EndAsync(CancellationToken cancel)
    {
        await _turn.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (_state == State.Open)
                _state = State.Ending;
            if (_state == State.Ending)
                await FinishAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Janus is gone.</summary>
    public void Lose(string reason)
    {
        lock (_lock)
        {
            if (_state == State.Over)
                return;
            _state = State.Over;
            Incoming.Forget();
            Tell(new MediaRoomLost(_name, reason));
        }
    }

    /// <exception cref="MediaException">It is not.</exception>
    public void CheckOpen()
    {
        if (_state != State.Open)
            throw new MediaException(MediaFailure.NotThere, $"Media room {_name} has ended.");
    }

    public void AskForKeyFrame(long origin, string source)
    {
        lock (_lock)
            Tell(new MediaKeyFrameWanted(_name, origin, source));
    }

    /// <summary>A new place for a connection of somebody.</summary>
    public async Task<JanusHandle> AttachAsync(JanusEnd end, CancellationToken cancel)
    {
        CheckOpen();
        var handle = await JanusHandle.AttachAsync(_life, _session, cancel).ConfigureAwait(false);
        lock (_lock)
            _ends[handle.Id] = (end, handle);
        return handle;
    }

    public void Forget(JanusHandle handle)
    {
        lock (_lock)
            _ends.Remove(handle.Id);
    }

    public async Task MuteAsync(MediaStream stream, bool isMuted, CancellationToken cancel)
    {
        // The origin mutes a relay. Janus must know it here too, to close the gap in the packets' numbers when the stream resumes.
        foreach (var (feed, relayed) in Incoming.AllOf(stream))
            await _life.AdministerAsync(Plugin.Mute(feed, relayed, isMuted), cancel).ConfigureAwait(false);

        // Not by who is known to send: Janus tells of that when it flows, and somebody who is muted would be heard until then.
        if (People.Find(stream.Person)?.Sender is not { } person || person.MidOf(stream.Kind) is not { } mid)
            throw new MediaException(
                MediaFailure.NotThere,
                $"{stream.Person} sends no {stream.Kind} in media room {_name}."
            );
        (await _life.AdministerAsync(Plugin.Mute(person.Feed, mid, isMuted), cancel).ConfigureAwait(false)).OrThrow();
        // Without a whole picture the others would see nothing for seconds.
        if (!isMuted && stream.Kind != MediaKind.Audio && person.Handle is { } sender)
            await sender.AskAsync(VideoRoom.Refresh(mid), cancel).ConfigureAwait(false);
    }

    /// <summary>Grows, so that of two connections of a person the newer one is known.</summary>
    public long NextNumber() => Interlocked.Increment(ref _number);

    public Task KeepAliveAsync(CancellationToken cancel) =>
        _state == State.Open ? _life.AskAsync(JanusRequest.KeepAlive(_session), cancel) : Task.CompletedTask;

    /// <summary>Something happened in the room's session.</summary>
    public void Hear(JanusMessage message)
    {
        lock (_lock)
        {
            if (_state != State.Open)
                return;
            if (message.Type == "timeout")
                Lose("Janus ended the room's session.");
            else if (message.Sender == _observer)
                Observe(message);
            else if (message.Type == "event")
                (_ends.GetValueOrDefault(message.Sender).End as JanusReceiver)?.Hear(message.Data);
            else if (message.Type is "hangup" or "detached" && _ends.Remove(message.Sender, out var ended))
            {
                Tell(new MediaDropped(_name, ended.End.Person, ended.End.Way, message.Reason));
                _ = ended.End.DropAsync(ended.Handle);
            }
        }
    }

    private void Observe(JanusMessage message)
    {
        if (message.Data.Text("videoroom") is "talking" or "stopped-talking")
        {
            if (
                message.Data.Text("id") is { } feed
                && People.Has(feed)
                && FeedName.TryRead(feed, out var person, out _)
            )
                Tell(new MediaSpeaking(_name, person, message.Data.Text("videoroom") == "talking"));
            return;
        }
        var before = Feeds;
        Feeds = before.Apply(message.Data, People.Has);
        // Also where the same comes by another connection: whoever receives it must choose again.
        if (!Feeds.Streams.SequenceEqual(before.Streams))
            Tell(new MediaSending(_name, [.. Feeds.Streams.Keys]));
    }

    private async Task BeginAsync(MediaRoomOptions options, CancellationToken cancel)
    {
        _session = (await _life.AskAsync(JanusRequest.CreateSession(), cancel).ConfigureAwait(false)).NewId();
        _life.Listen(_session, this);
        var made = await _life.AdministerAsync(Plugin.Create(options), cancel).ConfigureAwait(false);
        if (made.Error == JanusErrors.RoomExists)
        {
            // Of an earlier life of this node, with whoever is in it.
            await RoomRemoval.RunAsync(_life, Plugin, session: 0, cancel).ConfigureAwait(false);
            made = await _life.AdministerAsync(Plugin.Create(options), cancel).ConfigureAwait(false);
        }
        made.OrThrow();
        var observer = await JanusHandle.AttachAsync(_life, _session, cancel).ConfigureAwait(false);
        await observer.AskAsync(Plugin.Join(OwnFeed), cancel).ConfigureAwait(false);
        _observer = observer.Id;
    }

    private async Task FinishAsync(CancellationToken cancel)
    {
        await Incoming.SettleAsync(cancel).ConfigureAwait(false);
        await RoomRemoval.RunAsync(_life, Plugin, _session, cancel).ConfigureAwait(false);
        Incoming.Forget();
        _state = State.Over;
        _life.Forget(_session);
    }

    private void Tell(MediaEvent happened)
    {
        try
        {
            _listener(happened);
        }
        catch (Exception cause)
        {
            _log.ListenerFailed(cause, _name);
        }
    }
}
