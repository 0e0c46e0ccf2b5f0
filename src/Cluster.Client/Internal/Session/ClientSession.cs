using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// The client's protocol state machine (docs/client-protocol.md). It decides which host to connect to, which frames to
/// send, which items to deliver and how commands end. It uses no clock, randomness, socket or thread.
/// </summary>
/// <remarks>
/// The class is not thread-safe; one <see cref="ClientDriver"/> owns it. Each input method appends the resulting
/// actions to <c>effects</c>, in order. For each connection the driver calls <see cref="NextHost"/>,
/// <see cref="OnOpened"/>, <see cref="OnReceived"/> for every frame, and finally <see cref="OnLost"/>. It also calls
/// <see cref="Tick"/> every second. A failed attempt goes directly from <see cref="NextHost"/> to <see cref="OnLost"/>.
/// </remarks>
internal sealed class ClientSession
{
    /// <summary>
    /// A connection that breaks within this time counts as a failed attempt, so that clients back off from a failing
    /// node.
    /// </summary>
    private static readonly TimeSpan StableConnectionTime = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The upper bound of the period over which the server may ask clients to spread their reconnects.
    /// </summary>
    private const int SpreadMaxMs = 60_000;
    private const string EarlierTokenRejected =
        "The AccessToken callback failed, and the server rejected the earlier token.";

    private enum Phase
    {
        Down,
        AwaitingWelcome,
        Up,
        Closing,
        Ended,
    }

    private readonly HostList _hosts;
    private readonly CommandWindow _commands;
    private readonly RoomStreams _rooms;
    private readonly ServerFrame _frame = new();
    private readonly int _connectRoundsMax;
    private readonly int? _newestMax;
    private readonly bool _wantsReads;
    private Phase _phase;

    // The token with which the next hello resumes this session. It is not the access token.
    private string? _resumeToken;

    // The code of an error that retrying cannot fix, or empty.
    private string _fatalCode = "";

    // The code of the last bye frame, which a server sends before it closes a connection.
    private string _lastByeCode = "";
    private bool _isConnectionWelcomed;
    private bool _wasLastConnectionWelcomed;
    private TimeSpan _welcomedAt;

    // The period over which the server wants clients to spread their reconnects after a lost connection.
    private TimeSpan _reconnectSpread;

    public ClientSession(ClusterClientOptions options)
    {
        _hosts = new HostList(options.Hosts, options.ConnectTimeout);
        _commands = new CommandWindow(options.UnansweredMax);
        _rooms = new RoomStreams(_commands, options.HeldItemsMax);
        Entities = new EntityStreams(_commands);
        _connectRoundsMax = options.ConnectRoundsMax;
        _newestMax = options.NewestMax;
        _wantsReads = options.Reads;
    }

    public EntityStreams Entities { get; }

    public bool IsReconnecting => Node.Length == 0 && _phase != Phase.Ended;

    public SeenPosition? SeenIn(string room) => _rooms.SeenIn(room);

    /// <summary>The id that the server assigned to this client. Empty before the first <c>welcome</c> frame.</summary>
    public string ClientId { get; private set; } = "";

    /// <summary>The name of the connected node. Empty while there is no connection.</summary>
    public string Node { get; private set; } = "";

    /// <summary>The host that is connected or was tried last. Null before the first attempt.</summary>
    public Uri? Host => _hosts.Current;

    public IReadOnlyList<ClusterServer> Servers { get; private set; } = [];

    /// <summary>
    /// The user's id as the server reports it. Empty before the first welcome, or if the server does not report it.
    /// </summary>
    public string User { get; private set; } = "";

    /// <summary>The number of successful connections after the first.</summary>
    public int FailOvers { get; private set; }

    /// <summary>
    /// The size in bytes of the largest frame that the server accepts. It is 64 KiB until a <c>welcome</c> frame states
    /// the limit.
    /// </summary>
    public int FrameBytesMax { get; private set; } = 1 << 16;

    /// <summary>The lifetime that the sign-in had left at the last welcome; null if it does not expire.</summary>
    public TimeSpan? ExpiresIn { get; private set; }

    /// <summary>
    /// Whether this attempt uses the previous access token because the token callback failed. A rejected sign-in is
    /// then not final, because the callback may recover.
    /// </summary>
    public bool UsesEarlierToken { get; set; }

    public bool IsUp => _phase == Phase.Up;

    public int UnansweredCount => _commands.UnansweredCount;

    /// <summary>Returns the host to try next, with the delay and the timeout for the attempt.</summary>
    public HostAttempt NextHost()
    {
        // The random delay that keeps a lost node's clients from reconnecting all at once applies only to the first
        // attempt after the loss.
        var spread = _wasLastConnectionWelcomed ? _reconnectSpread : TimeSpan.Zero;
        _wasLastConnectionWelcomed = false;
        return _hosts.Next(spread);
    }

    /// <summary>Sends the <c>hello</c> frame after the socket has opened.</summary>
    public void OnOpened(List<ClientEffect> effects)
    {
        _phase = Phase.AwaitingWelcome;
        var hello = ClientFrames.Hello(_resumeToken, _rooms.Active, _newestMax, _wantsReads, _commands.MakesInvisible);
        effects.Add(new ClientEffect.Send(hello));
    }

    /// <summary>Handles the end of a connection or the failure of a connection attempt.</summary>
    public void OnLost(string reason, TimeSpan now, List<ClientEffect> effects)
    {
        if (_phase == Phase.Ended)
            return;
        _phase = Phase.Down;
        if (_isConnectionWelcomed && now - _welcomedAt >= StableConnectionTime)
            _hosts.ResetBackoff();
        effects.Add(
            new ClientEffect.ReportConnectionChange(
                _isConnectionWelcomed
                    ? new ConnectionChange.Lost(reason)
                    : new ConnectionChange.AttemptFailed(_hosts.Current!, reason)
            )
        );
        _wasLastConnectionWelcomed = _isConnectionWelcomed;
        _isConnectionWelcomed = false;
        Node = "";
        _commands.Close();
        _rooms.Interrupt();
        // Once the client has been connected, it retries forever, unless the server rejects the user.
        if (ClientId.Length == 0 || _fatalCode == ErrorCodes.NoUser)
            EndIfUnrecoverable(reason, effects);
    }

    /// <inheritdoc cref="CommandWindow.HasCapacity" />
    public bool HasCapacity(int waitingMax) => _commands.HasCapacity(waitingMax);

    /// <inheritdoc cref="CommandWindow.Submit" />
    public void Submit(PendingCommand command, List<ClientEffect> effects)
    {
        _rooms.AddCursorTo(command, FrameBytesMax - ClientFrames.HeaderBytesMax);
        _commands.Submit(command, effects);
    }

    /// <summary>Ends the session permanently, and returns the commands that will never get a reply.</summary>
    public IReadOnlyList<PendingCommand> End()
    {
        _phase = Phase.Ended;
        Node = "";
        return _commands.End();
    }

    /// <summary>Retries the target of a timer that has fired.</summary>
    public void OnTimer(RetryTimer timer, List<ClientEffect> effects)
    {
        if (timer.Connection != _commands.Connection || !IsUp)
            return; // The timer's connection has ended. Each welcome resends all unanswered commands.
        if (timer.Target is RetryLane lane)
            _commands.Resend(lane, effects);
        else if (timer.Target is PendingCommand command)
            _commands.Resend(command, effects);
        else if (timer.Target is RoomSubscription room)
            _rooms.RetryFill(room);
        _commands.Advance(effects);
    }

    /// <summary>Disconnects from a node that has stopped replying. The driver calls this every second.</summary>
    public void Tick(List<ClientEffect> effects)
    {
        if (IsUp && !_commands.Tick(effects))
            Disconnect("The node answers neither commands nor a ping.", effects);
    }

    /// <summary>Sends a ping if the session is connected.</summary>
    public void Ping(List<ClientEffect> effects)
    {
        if (IsUp)
            _commands.SendPing(effects);
    }

    /// <summary>
    /// Handles a 401 or 403 response to the WebSocket upgrade, and returns the reason to pass to <see cref="OnLost"/>.
    /// </summary>
    /// <remarks>
    /// A client that has no token callback and was connected before keeps trying, because its credentials may be
    /// renewed elsewhere.
    /// </remarks>
    public string OnSignInRejected(int status, bool hasCallback)
    {
        if (UsesEarlierToken)
            return EarlierTokenRejected;
        if (hasCallback || ClientId.Length == 0)
            _fatalCode = ErrorCodes.NoUser;
        return $"The sign-in is missing or was rejected (HTTP {status}); "
            + "check AccessToken, or the credentials that ConfigureSocket adds.";
    }

    /// <summary>Handles one frame from the server.</summary>
    public void OnReceived(ReadOnlySpan<byte> frame, TimeSpan now, List<ClientEffect> effects)
    {
        if (_phase is not (Phase.AwaitingWelcome or Phase.Up))
            return;
        try
        {
            _frame.Read(frame);
        }
        catch (JsonException e)
        {
            Disconnect($"The server sent a frame that cannot be parsed: {e.Message}", effects);
            return;
        }
        switch (_frame.Op)
        {
            case "bye":
                OnBye(effects);
                break;
            case "goaway":
                OnGoAway(effects);
                break;
            case "token":
                _resumeToken = _frame.Token ?? _resumeToken;
                break;
            case "welcome" when !IsUp:
                OnWelcome(now, effects);
                break;
            case var op when IsUp:
                OnSessionFrame(op, effects);
                break;
        }
    }

    private void OnSessionFrame(string op, List<ClientEffect> effects)
    {
        _commands.OnFrameReceived();
        switch (op)
        {
            case "ok":
                OnOk(effects);
                break;
            case "err":
                OnError(effects);
                break;
            case "items":
                _rooms.OnItems(_frame.Room, _frame.TakeItems(), effects);
                break;
            case "grow":
                _rooms.OnMessageGrew(_frame, effects);
                break;
            case "skip" or "rewind":
                OnSkipOrRewind(effects);
                break;
            case "left":
                _rooms.OnEnded(_frame.Room, _frame.Code, _frame.Message, effects);
                break;
            case "event":
                Entities.OnEvent(_frame, effects);
                break;
            case "unfollowed":
                Entities.OnEnded(_frame, effects);
                break;
            case "receipt":
                effects.Add(new ClientEffect.Receipt(new(_frame.Room, _frame.User, _frame.ToReadPosition().Read)));
                break;
            case "typing":
                effects.Add(new ClientEffect.Typing(new RoomTyping(_frame.Room, _frame.User)));
                break;
            case "rooms":
                effects.Add(new ClientEffect.RoomsChanged());
                break;
            case "read":
                effects.Add(new ClientEffect.ReadElsewhere(_frame.ToReadPosition()));
                break;
            case "presence":
                effects.Add(new ClientEffect.PresenceChanged(_frame.TakeStatuses()));
                break;
            case "profiles":
                effects.Add(new ClientEffect.ProfilesChanged(_frame.Users));
                break;
            case "spread":
                UpdateReconnectSpread();
                UpdateHosts();
                break;
        }
        _commands.Advance(effects);
    }

    private void OnWelcome(TimeSpan now, List<ClientEffect> effects)
    {
        // If the user has changed, the queued commands would be sent in the new user's name.
        if (User.Length > 0 && _frame.User.Length > 0 && _frame.User != User)
        {
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.OtherUser,
                    $"The server now identifies this client as {_frame.User}, but it was created for {User}; "
                        + "create a new client."
                )
            );
            return;
        }
        var isReset = ClientId.Length > 0 && (!_frame.Resumed || _frame.Client != ClientId);
        if (ClientId.Length > 0)
            FailOvers++;
        _phase = Phase.Up;
        _isConnectionWelcomed = true;
        _welcomedAt = now;
        ClientId = _frame.Client;
        Node = _frame.Node;
        _resumeToken = _frame.Token ?? _resumeToken;
        if (_frame.User.Length > 0)
            User = _frame.User;
        if (_frame.FrameBytesLimit > 0)
            FrameBytesMax = _frame.FrameBytesLimit;
        ExpiresIn = _frame.ExpiresIn;
        UpdateReconnectSpread();
        UpdateHosts();
        effects.Add(new ClientEffect.ReportConnectionChange(new ConnectionChange.Connected(Node, _frame.Resumed)));
        if (isReset)
        {
            _commands.ResetForNewClientId(effects);
            _rooms.ResetForNewClientId();
        }
        Entities.Resume();
        _commands.Open(_frame.UnansweredLimit, effects);
    }

    private void UpdateHosts()
    {
        if (_frame.Hosts.Count > 0)
            Servers = [.. _frame.Hosts];
        _hosts.Replace(_frame.Hosts.ConvertAll(host => host.Url));
    }

    private void UpdateReconnectSpread()
    {
        if (_frame.SpreadMs >= 0)
            _reconnectSpread = TimeSpan.FromMilliseconds(Math.Min(_frame.SpreadMs, SpreadMaxMs));
    }

    private void OnBye(List<ClientEffect> effects)
    {
        _lastByeCode = _frame.Code;
        if (_frame.Code == ErrorCodes.NotServing)
            _hosts.RecordTimelyReply();
        if (_frame.Code == ErrorCodes.NoUser && UsesEarlierToken)
        {
            Disconnect(EarlierTokenRejected, effects);
            return;
        }
        if (_frame.Code == ErrorCodes.BadToken && _resumeToken is not null)
        {
            _resumeToken = null; // The next hello, to the same host, asks for a new client id.
            _hosts.RetrySameHost();
        }
        else if (
            _frame.Code
            is ErrorCodes.NoUser
                or ErrorCodes.ForeignOrigin
                or ErrorCodes.BadVersion
                or ErrorCodes.BadFrame
                or ErrorCodes.FrameTooLong
        )
        {
            _fatalCode = _frame.Code;
        }
        Disconnect($"{_frame.Code}: {_frame.Message}", effects);
    }

    private void OnGoAway(List<ClientEffect> effects)
    {
        UpdateHosts();
        effects.Add(new ClientEffect.ReportConnectionChange(new ConnectionChange.GoAway(_frame.Reason)));
        Disconnect($"The node asked its clients to move to another node: {_frame.Reason}", effects);
    }

    private void Disconnect(string reason, List<ClientEffect> effects)
    {
        _phase = Phase.Closing;
        _commands.Pause();
        effects.Add(new ClientEffect.Disconnect(reason));
    }

    /// <summary>Ends the client after a fatal error, or when it has used all its rounds over the hosts.</summary>
    private void EndIfUnrecoverable(string reason, List<ClientEffect> effects)
    {
        if (_fatalCode.Length > 0)
            effects.Add(new ClientEffect.GiveUp(_fatalCode, $"{_hosts.Current} rejected this client: {reason}"));
        else if (_hosts.Rounds >= _connectRoundsMax && _lastByeCode == ErrorCodes.Expired)
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.Expired,
                    $"The client gave up after {_connectRoundsMax} rounds over the hosts, "
                        + "because its sign-in has expired. Supply a current access token."
                )
            );
        else if (_hosts.Rounds >= _connectRoundsMax)
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.Unreachable,
                    $"No host accepted this client in {_connectRoundsMax} rounds; "
                        + $"the last one, {_hosts.Current}, failed with: {reason} "
                        + "Check the addresses in Hosts, or raise ConnectRoundsMax."
                )
            );
    }

    private void OnOk(List<ClientEffect> effects)
    {
        // No command matches the reply to a keep-alive ping, or a duplicate reply to a resent command.
        if (_commands.FindUnanswered(_frame.Id) is { } command)
            CompleteSuccessfully(command, effects);
    }

    private void CompleteSuccessfully(PendingCommand command, List<ClientEffect> effects)
    {
        _commands.Remove(command);
        if (command.OpensRoom)
            _rooms.OnJoined(command.Room, _frame.After ?? _frame.Seq, _frame.After is null ? 0 : _frame.AtUnixMs);
        else if (command.Kind == CommandKind.Leave)
            _rooms.OnLeft(command.Room);
        if (command.Kind == CommandKind.Fill)
        {
            _rooms.OnFillReply(command, _frame.TakeItems(), _frame.Head, effects);
            return;
        }

        if (command.Kind == CommandKind.Follow)
        {
            Entities.OnOpened(_frame, effects);
            return;
        }

        var result = _frame.ToResult(command.Kind);
        if (result is HistoryPage page)
            _rooms.RecordCursorTimeFrom(command.Room, page);
        effects.Add(new ClientEffect.Complete(command, new CommandReply(null, null, _frame.Seq, result)));
    }

    private void OnSkipOrRewind(List<ClientEffect> effects)
    {
        if (_frame.Op == "skip")
            _rooms.Skip(_frame.Room, _frame.After ?? 0, effects);
        else
            _rooms.Rewind(_frame.Room, _frame.After ?? 0, effects);
        _rooms.RecordItemTime(_frame.Room, _frame.After ?? 0, _frame.AtUnixMs);
    }

    private void OnError(List<ClientEffect> effects)
    {
        // An error without an id belongs to no command: the server could not parse one of this client's frames.
        if (_frame.Id == 0)
            effects.Add(
                new ClientEffect.ReportConnectionChange(new ConnectionChange.FrameRefused(_frame.Code, _frame.Message))
            );
        if (_commands.FindUnanswered(_frame.Id) is not { } command)
            return;
        if (_frame.Retry)
        {
            _commands.RetryLater(command, _frame.AfterMs, effects);
        }
        else if (_frame.Code == ErrorCodes.IdUsed)
        {
            // Another client has resumed this session and has used the command's id, so this command did not take
            // effect. Dropping the resume token gets a new client id, under which the command is resent.
            command.WasSent = false;
            _resumeToken = null;
            Disconnect("Another client has resumed this client's session, so a new session is started.", effects);
        }
        else
        {
            _commands.Remove(command);
            if (command.OpensRoom)
                _rooms.OnJoinRejected(command.Room);
            if (command.Kind == CommandKind.Fill)
                _rooms.OnFillRejected(command, _frame.Code, _frame.Message, effects);
            else if (command.Kind == CommandKind.Follow)
                Entities.OnEnded(_frame, effects);
            else
                effects.Add(
                    new ClientEffect.Complete(
                        command,
                        new CommandReply(_frame.Code, _frame.Message, Result: _frame.Starts)
                    )
                );
        }
    }
}
