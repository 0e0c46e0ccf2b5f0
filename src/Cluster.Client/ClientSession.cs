using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// One client's side of the protocol (docs/client-protocol.md): where it connects, which frames go out, which items are delivered, how
/// commands end. Knows no clock, no chance, no socket and no thread.
/// </summary>
/// <remarks>
/// Not thread-safe: one driver owns it. Every input appends to <c>effects</c> what is to be done, in order. A connection's life is
/// <see cref="NextHost"/>, <see cref="Opened"/>, <see cref="Received"/>…, <see cref="Lost"/>, with a <see cref="Tick"/> each second; an
/// attempt that fails skips the middle.
/// </remarks>
internal sealed class ClientSession
{
    /// <summary>A connection that broke sooner counts as one more failed attempt, so that a node in trouble is not hammered.</summary>
    private static readonly TimeSpan HeldLongEnough = TimeSpan.FromSeconds(1);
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
    private string? _token;
    private string _fatalCode = "";
    private string _lastByeCode = "";
    private bool _welcomedNow;
    private bool _wasWelcomed;
    private TimeSpan _welcomedAt;
    private TimeSpan _spread;

    public ClientSession(ClusterClientOptions options)
    {
        _hosts = new HostList(options.Hosts, options.ConnectTimeout);
        _commands = new CommandWindow(options.UnansweredMax);
        _rooms = new RoomStreams(_commands, options.HeldItemsMax);
        Entities = new EntityStreams(_commands);
        (_connectRoundsMax, _newestMax) = (options.ConnectRoundsMax, options.NewestMax);
        _wantsReads = options.Reads;
    }

    public EntityStreams Entities { get; }

    /// <summary>Empty before the first welcome.</summary>
    public string ClientId { get; private set; } = "";

    /// <summary>Empty while there is no connection.</summary>
    public string Node { get; private set; } = "";

    /// <summary>The one connected to, or tried last; null before the first.</summary>
    public Uri? Host => _hosts.Current;

    public IReadOnlyList<ClusterServer> Servers { get; private set; } = [];

    /// <summary>As the server has it; empty before the first welcome, and with servers that do not tell.</summary>
    public string User { get; private set; } = "";

    /// <summary>Welcomes after the first.</summary>
    public int FailOvers { get; private set; }

    public int FrameBytesMax { get; private set; } = 1 << 16;

    /// <summary>The lifetime that the sign-in had left at the last welcome; null if it does not expire.</summary>
    public TimeSpan? ExpiresIn { get; private set; }

    /// <summary>The token callback failed before this attempt. A rejected sign-in is then not final: it may work again.</summary>
    public bool UsesEarlierToken { get; set; }

    public bool IsUp => _phase == Phase.Up;

    public int UnansweredCount => _commands.UnansweredCount;

    public HostAttempt NextHost()
    {
        var spread = _wasWelcomed ? _spread : TimeSpan.Zero; // The first try after a connection that broke.
        _wasWelcomed = false;
        return _hosts.Next(spread);
    }

    /// <summary>The socket is open: says hello.</summary>
    public void Opened(List<ClientEffect> effects)
    {
        _phase = Phase.AwaitingWelcome;
        effects.Add(new ClientEffect.Send(ClientFrames.Hello(_token, _rooms.Followed, _newestMax, _wantsReads)));
    }

    /// <summary>The connection, or the attempt to make one, is over.</summary>
    public void Lost(string reason, TimeSpan now, List<ClientEffect> effects)
    {
        if (_phase == Phase.Ended)
            return;
        _phase = Phase.Down;
        if (_welcomedNow && now - _welcomedAt >= HeldLongEnough)
            _hosts.Settled();
        effects.Add(
            new ClientEffect.Tell(
                _welcomedNow
                    ? new ConnectionChange.Lost(reason)
                    : new ConnectionChange.AttemptFailed(_hosts.Current!, reason)
            )
        );
        (_wasWelcomed, _welcomedNow, Node) = (_welcomedNow, false, "");
        _commands.Close();
        _rooms.Interrupt();
        if (ClientId.Length == 0 || _fatalCode == ErrorCodes.NoUser)
            GiveUpIfHopeless(reason, effects);
    }

    /// <inheritdoc cref="CommandWindow.HasPlace" />
    public bool HasPlace(int waitingMax) => _commands.HasPlace(waitingMax);

    /// <inheritdoc cref="CommandWindow.Submit" />
    public void Submit(PendingCommand command, List<ClientEffect> effects) => _commands.Submit(command, effects);

    /// <summary>Nothing is sent or answered any more; returns the commands that will never be answered.</summary>
    public IReadOnlyList<PendingCommand> End()
    {
        (_phase, Node) = (Phase.Ended, "");
        return _commands.End();
    }

    public void Due(RetryTimer timer, List<ClientEffect> effects)
    {
        if (timer.Connection != _commands.Connection || !IsUp)
            return; // The next welcome has sent, or will send, everything again.
        if (timer.Target is RetryLane lane)
            _commands.Due(lane, effects);
        else if (timer.Target is PendingCommand read)
            _commands.Due(read, effects);
        else if (timer.Target is FollowedRoom room)
            _rooms.FillAgain(room);
        _commands.Advance(effects);
    }

    /// <summary>To be called each second.</summary>
    public void Tick(List<ClientEffect> effects)
    {
        if (IsUp && !_commands.Tick(effects))
            Disconnect("The node answers neither commands nor a ping.", effects);
    }

    /// <summary>Asks the server for a sign of life.</summary>
    public void Ping(List<ClientEffect> effects)
    {
        if (IsUp)
            _commands.SendPing(effects);
    }

    /// <summary>The server answered the upgrade with 401 or 403. Returns the reason for <see cref="Lost"/>.</summary>
    /// <remarks>A client without a token callback that was welcomed before keeps trying: its credentials may be renewed elsewhere.</remarks>
    public string SignInRejected(int status, bool hasCallback)
    {
        if (UsesEarlierToken)
            return EarlierTokenRejected;
        if (hasCallback || ClientId.Length == 0)
            _fatalCode = ErrorCodes.NoUser;
        return $"The sign-in is missing or was rejected (HTTP {status}); check AccessToken, or the credentials that ConfigureSocket adds.";
    }

    public void Received(ReadOnlySpan<byte> frame, TimeSpan now, List<ClientEffect> effects)
    {
        if (_phase is not (Phase.AwaitingWelcome or Phase.Up))
            return;
        try
        {
            _frame.Read(frame);
        }
        catch (JsonException e)
        {
            Disconnect($"The server sent a frame that is not understood: {e.Message}", effects);
            return;
        }
        switch (_frame.Op)
        {
            case "bye":
                Bye(effects);
                break;
            case "goaway":
                GoAway(effects);
                break;
            case "token":
                _token = _frame.Token ?? _token;
                break;
            case "welcome" when !IsUp:
                Welcome(now, effects);
                break;
            case var op when IsUp:
                Take(op, effects);
                break;
        }
    }

    private void Take(string op, List<ClientEffect> effects)
    {
        _commands.Heard();
        switch (op)
        {
            case "ok":
                Accepted(effects);
                break;
            case "err":
                Refused(effects);
                break;
            case "items":
                _rooms.Items(_frame.Room, _frame.TakeItems(), effects);
                break;
            case "grow":
                _rooms.Grow(_frame, effects);
                break;
            case "skip" or "rewind":
                Moved(effects);
                break;
            case "left":
                _rooms.Ended(_frame.Room, _frame.Code, _frame.Message, effects);
                break;
            case "event":
                Entities.Event(_frame, effects);
                break;
            case "unfollowed":
                Entities.Ended(_frame, effects);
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
                effects.Add(new ClientEffect.People(_frame.TakeStatuses()));
                break;
            case "profiles":
                effects.Add(new ClientEffect.ProfilesChanged(_frame.Users));
                break;
            case "spread":
                TakeSpread();
                break;
        }
        _commands.Advance(effects);
    }

    private void Welcome(TimeSpan now, List<ClientEffect> effects)
    {
        if (User.Length > 0 && _frame.User.Length > 0 && _frame.User != User) // What waits would be said in his name.
        {
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.OtherUser,
                    $"The server takes this client for {_frame.User} now, and it was made for {User}; create a new client."
                )
            );
            return;
        }
        var isReset = ClientId.Length > 0 && (!_frame.Resumed || _frame.Client != ClientId);
        if (ClientId.Length > 0)
            FailOvers++;
        (_phase, _welcomedNow, _welcomedAt) = (Phase.Up, true, now);
        (ClientId, Node, _token) = (_frame.Client, _frame.Node, _frame.Token ?? _token);
        if (_frame.User.Length > 0)
            User = _frame.User;
        if (_frame.FrameBytesLimit > 0)
            FrameBytesMax = _frame.FrameBytesLimit;
        ExpiresIn = _frame.ExpiresIn;
        TakeSpread();
        TakeHosts();
        effects.Add(new ClientEffect.Tell(new ConnectionChange.Connected(Node, _frame.Resumed)));
        if (isReset)
        {
            _commands.StartAnew(effects);
            _rooms.StartAnew();
        }
        Entities.Resume();
        _commands.Open(_frame.UnansweredLimit, effects);
    }

    private void TakeHosts()
    {
        if (_frame.Hosts.Count > 0)
            Servers = [.. _frame.Hosts];
        _hosts.Replace(_frame.Hosts.ConvertAll(host => host.Url));
    }

    private void TakeSpread()
    {
        if (_frame.SpreadMs >= 0)
            _spread = TimeSpan.FromMilliseconds(Math.Min(_frame.SpreadMs, SpreadMaxMs));
    }

    private void Bye(List<ClientEffect> effects)
    {
        _lastByeCode = _frame.Code;
        if (_frame.Code == ErrorCodes.NotServing)
            _hosts.Answered();
        if (_frame.Code == ErrorCodes.NoUser && UsesEarlierToken)
        {
            Disconnect(EarlierTokenRejected, effects);
            return;
        }
        if (_frame.Code == ErrorCodes.BadToken && _token is not null)
        {
            _token = null; // The next hello, to the same host, asks for a new client id.
            _hosts.Stay();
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

    private void GoAway(List<ClientEffect> effects)
    {
        TakeHosts();
        effects.Add(new ClientEffect.Tell(new ConnectionChange.GoAway(_frame.Reason)));
        Disconnect($"The node asked its clients to go: {_frame.Reason}", effects);
    }

    private void Disconnect(string reason, List<ClientEffect> effects)
    {
        _phase = Phase.Closing;
        _commands.Pause();
        effects.Add(new ClientEffect.Disconnect(reason));
    }

    private void GiveUpIfHopeless(string reason, List<ClientEffect> effects)
    {
        if (_fatalCode.Length > 0)
            effects.Add(new ClientEffect.GiveUp(_fatalCode, $"{_hosts.Current} refused this client: {reason}"));
        else if (_hosts.Rounds >= _connectRoundsMax && _lastByeCode == ErrorCodes.Expired)
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.Expired,
                    $"The sign-in had expired in {_connectRoundsMax} rounds; supply a current one."
                )
            );
        else if (_hosts.Rounds >= _connectRoundsMax)
            effects.Add(
                new ClientEffect.GiveUp(
                    ErrorCodes.Unreachable,
                    $"No host welcomed this client in {_connectRoundsMax} rounds; the last one, {_hosts.Current}, failed with: {reason} "
                        + $"Check the addresses in Hosts, or raise ConnectRoundsMax."
                )
            );
    }

    private void Accepted(List<ClientEffect> effects)
    {
        if (_commands.Answered(_frame.Id) is { } command)
            Accept(command, effects); // Else a repeat's answer, where the first one counted, or a ping's.
    }

    private void Accept(PendingCommand command, List<ClientEffect> effects)
    {
        _commands.Settle(command);
        if (command.OpensRoom)
            _rooms.Opened(command.Room, _frame.After ?? _frame.Seq);
        else if (command.Kind == CommandKind.Leave)
            _rooms.Left(command.Room);
        if (command.OpensRoom)
            _rooms.Told(command.Room, _frame.After ?? 0, _frame.AtUnixMs);
        if (command.Kind == CommandKind.Fill)
        {
            _rooms.Filled(command, _frame.TakeItems(), _frame.Head, effects);
            return;
        }

        if (command.Kind == CommandKind.Follow)
        {
            Entities.Opened(_frame, effects);
            return;
        }

        var found = _frame.FoundBy(command.Kind);
        if (found is HistoryPage page)
            _rooms.Saw(command.Room, page);
        effects.Add(new ClientEffect.Complete(command, new Answer(null, null, _frame.Seq, found)));
    }

    private void Moved(List<ClientEffect> effects)
    {
        if (_frame.Op == "skip")
            _rooms.Skip(_frame.Room, _frame.After ?? 0, effects);
        else
            _rooms.Rewind(_frame.Room, _frame.After ?? 0, effects);
        _rooms.Told(_frame.Room, _frame.After ?? 0, _frame.AtUnixMs);
    }

    private void Refused(List<ClientEffect> effects)
    {
        if (_frame.Id == 0)
            effects.Add(new ClientEffect.Tell(new ConnectionChange.FrameRefused(_frame.Code, _frame.Message)));
        if (_commands.Answered(_frame.Id) is not { } command)
            return;
        if (_frame.Retry)
        {
            _commands.RetryLater(command, _frame.AfterMs, effects);
        }
        else if (_frame.Code == ErrorCodes.IdUsed)
        {
            (command.Sent, _token) = (false, null); // Not under this id: it goes out again under the next client id.
            Disconnect("Another client has the token of this one.", effects);
        }
        else if (command.Kind == CommandKind.Ping)
        {
            Accept(command, effects); // An older server, which does not know the command, is there as well.
        }
        else
        {
            _commands.Settle(command);
            if (command.OpensRoom)
                _rooms.NotOpened(command.Room);
            if (command.Kind == CommandKind.Fill)
                _rooms.NotFilled(command, _frame.Code, _frame.Message, effects);
            else if (command.Kind == CommandKind.Follow)
                Entities.Ended(_frame, effects);
            else
                effects.Add(
                    new ClientEffect.Complete(command, new Answer(_frame.Code, _frame.Message, Found: _frame.Starts))
                );
        }
    }
}
