using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A media room in one run of Janus. It has its own Janus session, so that a failure affects no other room.
/// </summary>
internal sealed class JanusRoom
{
    // The node joins the room under this feed name, without sending, to observe who sends. It cannot clash with a
    // participant's feed name, which has a user name before the "#".
    private const string ObserverFeed = "#0";

    private readonly string _name;
    private readonly JanusInstance _janus;
    private readonly ILogger _log;
    private readonly SemaphoreSlim _gate = new(1, 1);
    private readonly Lock _lock = new();
    private readonly Dictionary<long, (JanusPeer Peer, JanusHandle Handle)> _peers = [];
    private Action<MediaEvent> _listener = _ => { };
    private long _session;
    private long _observerHandle;
    private long _lastConnectionNumber;
    private volatile State _state;

    public JanusRoom(string name, JanusInstance janus, bool allowsLoopback, RelayPorts? ports, ILogger log)
    {
        _name = name;
        _janus = janus;
        _log = log;
        Plugin = new(name, janus.Location.Secret);
        Participants = new(user => new JanusParticipant(this, user, allowsLoopback));
        Incoming = new(this, janus, ports);
        Outgoing = new(this, janus, ports);
    }

    private enum State
    {
        New,
        Open,
        Ending,
        Ended,
    }

    public bool HasEnded => _state == State.Ended;

    public VideoRoom Plugin { get; }

    public RoomParticipants Participants { get; }

    public IncomingRelays Incoming { get; }

    public OutgoingRelays Outgoing { get; }

    /// <summary>The streams that participants send, as Janus has reported them.</summary>
    public RoomFeeds Feeds { get; private set; } = RoomFeeds.Empty;

    /// <summary>The number of peer connections, up to two for each participant.</summary>
    public int Connections
    {
        get
        {
            lock (_lock)
                return _peers.Count;
        }
    }

    /// <summary>
    /// Opens the room, or replaces the options and the listener of an open room. Returns false if the room was ending,
    /// in which case it has now ended.
    /// </summary>
    public async Task<bool> OpenAsync(MediaRoomOptions options, Action<MediaEvent> listener, CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (_state == State.Ending)
                await DestroyAsync(cancel).ConfigureAwait(false);
            if (_state == State.Ended)
                return false;
            if (_state == State.New)
                await CreateAsync(options, cancel).ConfigureAwait(false);
            else
                (await _janus.AdministerAsync(Plugin.Edit(options), cancel).ConfigureAwait(false)).OrThrow();
            lock (_lock)
            {
                if (_state == State.Ended)
                    throw new MediaException(MediaFailure.Unavailable, "Janus has just exited. Open the room again.");
                _state = State.Open;
                _listener = listener;
                Notify(new MediaSending(_name, [.. Feeds.Streams.Keys]));
            }
            return true;
        }
        catch when (_state == State.New)
        {
            // Anything that was already created in Janus is removed when the room is next opened.
            _state = State.Ended;
            _janus.Forget(_session);
            throw;
        }
        finally
        {
            _gate.Release();
        }
    }

    public async Task EndAsync(CancellationToken cancel)
    {
        await _gate.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            if (_state == State.Open)
                _state = State.Ending;
            if (_state == State.Ending)
                await DestroyAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Ends the room because Janus or its session is gone, and notifies the listener.</summary>
    public void MarkLost(string reason)
    {
        lock (_lock)
        {
            if (_state == State.Ended)
                return;
            _state = State.Ended;
            Incoming.StopListening();
            Notify(new MediaRoomLost(_name, reason));
        }
    }

    /// <exception cref="MediaException">The room is not open.</exception>
    public void CheckOpen()
    {
        if (_state != State.Open)
            throw new MediaException(MediaFailure.NotThere, $"Media room {_name} has ended.");
    }

    public void AskForKeyFrame(long origin, string source)
    {
        lock (_lock)
            Notify(new MediaKeyFrameWanted(_name, origin, source));
    }

    /// <summary>Creates a plugin handle for a participant's connection.</summary>
    public async Task<JanusHandle> AttachAsync(JanusPeer peer, CancellationToken cancel)
    {
        CheckOpen();
        var handle = await JanusHandle.AttachAsync(_janus, _session, cancel).ConfigureAwait(false);
        lock (_lock)
            _peers[handle.Id] = (peer, handle);
        return handle;
    }

    public void Forget(JanusHandle handle)
    {
        lock (_lock)
            _peers.Remove(handle.Id);
    }

    public async Task MuteAsync(MediaStream stream, bool isMuted, CancellationToken cancel)
    {
        // A relayed stream is muted by the server that sends it. Mute it in this Janus too, so that Janus closes the
        // gap in the RTP sequence numbers when the stream resumes.
        foreach (var (feed, relayed) in Incoming.AllOf(stream))
            await _janus.AdministerAsync(Plugin.Mute(feed, relayed, isMuted), cancel).ConfigureAwait(false);

        // Look the stream up at its sender, not in Feeds. Janus reports a stream only once media flow, so a muted user
        // would be audible until that report has arrived.
        if (Participants.Find(stream.Person)?.Sender is not { } sender || sender.MidOf(stream.Kind) is not { } mid)
            throw new MediaException(
                MediaFailure.NotThere,
                $"{stream.Person} is not sending {stream.Kind} in media room {_name}."
            );
        (await _janus.AdministerAsync(Plugin.Mute(sender.Feed, mid, isMuted), cancel).ConfigureAwait(false)).OrThrow();

        // Without a key frame, the other participants would see nothing for seconds.
        if (!isMuted && stream.Kind != MediaKind.Audio && sender.Handle is { } handle)
            await handle.AskAsync(VideoRoom.RequestKeyFrame(mid), cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns the next connection number. Numbers increase, so the newer of a user's two feeds can be recognized.
    /// </summary>
    public long NextConnectionNumber() => Interlocked.Increment(ref _lastConnectionNumber);

    public Task KeepAliveAsync(CancellationToken cancel) =>
        _state == State.Open ? _janus.AskAsync(JanusRequest.KeepAlive(_session), cancel) : Task.CompletedTask;

    /// <summary>Handles an event of the room's Janus session.</summary>
    public void OnEvent(JanusMessage message)
    {
        lock (_lock)
        {
            if (_state != State.Open)
                return;
            if (message.Type == "timeout")
                MarkLost("Janus ended the room's session.");
            else if (message.Sender == _observerHandle)
                OnObserverEvent(message);
            else if (message.Type == "event")
                (_peers.GetValueOrDefault(message.Sender).Peer as JanusReceiver)?.OnEvent(message.Data);
            else if (message.Type is "hangup" or "detached" && _peers.Remove(message.Sender, out var ended))
            {
                Notify(new MediaDropped(_name, ended.Peer.User, ended.Peer.Way, message.Reason));
                _ = ended.Peer.DropAsync(ended.Handle);
            }
        }
    }

    private void OnObserverEvent(JanusMessage message)
    {
        if (message.Data.Text("videoroom") is "talking" or "stopped-talking")
        {
            if (
                message.Data.Text("id") is { } feed
                && Participants.IsCurrentFeed(feed)
                && FeedName.TryRead(feed, out var user, out _)
            )
                Notify(new MediaSpeaking(_name, user, message.Data.Text("videoroom") == "talking"));
            return;
        }
        var before = Feeds;
        Feeds = before.Apply(message.Data, Participants.IsCurrentFeed);

        // Notify also if the same streams come over a new connection, because their receivers must subscribe again.
        if (!Feeds.Streams.SequenceEqual(before.Streams))
            Notify(new MediaSending(_name, [.. Feeds.Streams.Keys]));
    }

    private async Task CreateAsync(MediaRoomOptions options, CancellationToken cancel)
    {
        _session = (await _janus.AskAsync(JanusRequest.CreateSession(), cancel).ConfigureAwait(false)).NewId();
        _janus.Listen(_session, this);
        var created = await _janus.AdministerAsync(Plugin.Create(options), cancel).ConfigureAwait(false);
        if (created.Error == JanusErrors.RoomExists)
        {
            // An earlier incarnation of this node has left the room behind, perhaps with participants.
            await RoomRemoval.RunAsync(_janus, Plugin, session: 0, cancel).ConfigureAwait(false);
            created = await _janus.AdministerAsync(Plugin.Create(options), cancel).ConfigureAwait(false);
        }
        created.OrThrow();
        var observer = await JanusHandle.AttachAsync(_janus, _session, cancel).ConfigureAwait(false);
        await observer.AskAsync(Plugin.Join(ObserverFeed), cancel).ConfigureAwait(false);
        _observerHandle = observer.Id;
    }

    private async Task DestroyAsync(CancellationToken cancel)
    {
        await Incoming.WaitUntilIdleAsync(cancel).ConfigureAwait(false);
        await RoomRemoval.RunAsync(_janus, Plugin, _session, cancel).ConfigureAwait(false);
        Incoming.StopListening();
        _state = State.Ended;
        _janus.Forget(_session);
    }

    private void Notify(MediaEvent mediaEvent)
    {
        try
        {
            _listener(mediaEvent);
        }
        catch (Exception cause)
        {
            _log.ListenerFailed(cause, _name);
        }
    }
}
