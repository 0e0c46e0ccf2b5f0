using System.Net.WebSockets;

namespace ActorCluster.Client;

/// <summary>Does what a <see cref="ClientSession"/> wants: opens sockets, reads and sends frames, waits, tells the user.</summary>
/// <remarks>
/// One loop a client reads and raises the events. The session is touched under <c>_gate</c> only; frames are queued under it, so that
/// their order is the session's, and everything else is done outside.
/// </remarks>
internal sealed class ClientDriver : IAsyncDisposable
{
    private static readonly TimeSpan CloseLimit = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TickEvery = TimeSpan.FromSeconds(1);

    private readonly ClusterClientOptions _options;
    private readonly ClusterClient _client;
    private readonly Lock _gate = new();
    private readonly ClientSession _session;
    private readonly AccessTokens _tokens;
    private readonly List<ClientEffect> _callerEffects = []; // Of Submit and Due; under the gate.
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _welcomed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly long _started;
    private readonly CancellationToken _stop;
    private ClientConnection? _connection;
    private ClusterClientException? _ended;
    private Task? _running;
    private Task? _disposing;

    public ClientDriver(ClusterClientOptions options, ClusterClient client)
    {
        (_options, _client) = (options, client);
        _session = new ClientSession(options);
        _tokens = new AccessTokens(options.AccessToken, options.Time);
        _started = options.Time.GetTimestamp();
        _stop = _stopping.Token;
    }

    private TimeSpan Now => _options.Time.GetElapsedTime(_started);

    /// <summary>What the session says now.</summary>
    public T Ask<T>(Func<ClientSession, T> question)
    {
        lock (_gate)
            return question(_session);
    }

    public Task ConnectAsync(CancellationToken cancel)
    {
        lock (_gate)
        {
            if (_ended is null)
                _running ??= Task.Run(RunAsync, CancellationToken.None);
            else
                _welcomed.TrySetException(_ended);
        }
        return _welcomed.Task.WaitAsync(cancel);
    }

    /// <exception cref="ClusterClientException">The client has ended, or too many commands wait.</exception>
    /// <exception cref="ArgumentException">The command is longer than a frame may be.</exception>
    public void Submit(PendingCommand command)
    {
        lock (_gate)
        {
            ExpectSendable(command.Kind, command.Body);
            if (!_session.HasPlace(_options.WaitingMax))
                throw new ClusterClientException(
                    ErrorCodes.TooManyWaiting,
                    $"{_options.WaitingMax} commands wait for a connection; wait for answers first, or raise WaitingMax. Nothing was sent."
                );
            _session.Submit(command, _callerEffects);
            Queue(_callerEffects);
            _callerEffects.Clear(); // A submission only sends.
        }
    }

    /// <inheritdoc cref="ExpectSendable" path="/exception" />
    public void Follow(FollowedEntity stream)
    {
        lock (_gate)
        {
            ExpectSendable(CommandKind.Follow, stream.Body());
            _session.Entities.Follow(stream, _callerEffects);
            Queue(_callerEffects);
            _callerEffects.Clear();
        }
    }

    public void Unfollow(FollowedEntity stream)
    {
        lock (_gate)
        {
            _session.Entities.Unfollow(stream, _callerEffects);
            Queue(_callerEffects);
            _callerEffects.Clear();
        }
    }

    public ValueTask DisposeAsync()
    {
        lock (_gate)
            _disposing ??= Task.Run(StopAsync);
        return new ValueTask(_disposing);
    }

    /// <exception cref="ClusterClientException">The client has ended.</exception>
    /// <exception cref="ArgumentException">The command is longer than a frame may be.</exception>
    private void ExpectSendable(CommandKind kind, byte[] body)
    {
        if (_ended is not null)
            throw new ClusterClientException(_ended.Code, _ended.Message, _ended.InnerException);
        if (body.Length + ClientFrames.HeadBytesMax > _session.FrameBytesMax)
            throw new ArgumentException(
                $"The command '{kind}' takes {body.Length} bytes; the server accepts frames of {_session.FrameBytesMax}. Send less at a time."
            );
    }

    private async Task StopAsync()
    {
        ClientConnection? connection;
        lock (_gate)
            connection = _connection;
        if (connection is not null)
        {
            using var limit = new CancellationTokenSource(CloseLimit, _options.Time);
            await connection.CloseAsync(limit.Token).ConfigureAwait(false);
        }
        await _stopping.CancelAsync().ConfigureAwait(false);
        connection?.Abort();
        // A handler that never returns must not hold up its owner, nor may one that disposes its own client wait for itself.
        if (_running is { } running)
            await Task.WhenAny(running, Task.Delay(CloseLimit, _options.Time, CancellationToken.None))
                .ConfigureAwait(false);
        Finish(
            new ClusterClientException(
                ErrorCodes.Disposed,
                "The client was disposed before the answer came; the command may have taken effect."
            )
        );
    }

    private async Task RunAsync()
    {
        var effects = new List<ClientEffect>();
        try
        {
            while (!_stop.IsCancellationRequested && _ended is null)
            {
                var reason = await ServeAsync(effects).ConfigureAwait(false);
                lock (_gate)
                    _session.Lost(reason, Now, effects);
                Perform(effects);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // Disposed while pausing.
        }
        catch (Exception e)
        {
            var failed = new ClusterClientException(
                ErrorCodes.HandlerFailed,
                $"A handler of the client's events failed, which ended the client: {e.Message}",
                e
            );
            Finish(failed);
            foreach (var effect in effects) // What was decided behind the handler's call belongs to no queue any more.
            {
                if (effect is ClientEffect.Complete answered)
                    answered.Command.TrySetResult(answered.Answer);
                else if (effect is ClientEffect.Reset reset)
                    reset.Command.TrySetException(failed);
            }
            try
            {
                _client.Raise(new ConnectionChange.Ended(failed.Code, failed.Message));
            }
            catch (Exception again) when (again is not OutOfMemoryException) { } // It is that handler.
        }
    }

    /// <summary>One connection, or the attempt to make one. Returns why it is over.</summary>
    private async Task<string> ServeAsync(List<ClientEffect> effects)
    {
        HostAttempt next;
        lock (_gate)
            next = _session.NextHost();
        var pause = next.Pause + next.RandomPause * Random.Shared.NextDouble();
        if (pause > TimeSpan.Zero)
            await Task.Delay(pause, _options.Time, _stop).ConfigureAwait(false);

        var token = await _tokens.ForAttemptAsync(next.Limit, _stop).ConfigureAwait(false);
        if (token.Failure is { } failure && token.Value.Length == 0)
            return failure;
        lock (_gate)
            _session.UsesEarlierToken = token.Failure is not null;

        using var connection = new ClientConnection(_options, _stop);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        try
        {
            await connection.ConnectAsync(next.Host, token.Value, next.Limit).ConfigureAwait(false);
            Open(connection, effects);
            using var ticking = _options.Time.CreateTimer(_ => Tick(connection), null, TickEvery, TickEvery);
            using var silence = _options.WatchesSilence
                ? new SilenceWatch(connection, _options, () => Ping(connection))
                : null;
            return await ReadAsync(connection, next.Limit, effects, over.Token).ConfigureAwait(false);
        }
        catch (WebSocketException) when (connection.SignInRejection is { } status)
        {
            lock (_gate)
                return _session.SignInRejected((int)status, hasCallback: _options.AccessToken is not null);
        }
        catch (Exception) when (connection.GivenUpBecause is not null)
        {
            return connection.GivenUpBecause;
        }
        catch (OperationCanceledException) when (!_stop.IsCancellationRequested)
        {
            return $"{next.Host} did not answer within {next.Limit}; ConnectTimeout is {_options.ConnectTimeout}, doubled with each round.";
        }
        catch (Exception e)
            when (e is WebSocketException or IOException or ObjectDisposedException
                || (e is OperationCanceledException && _stop.IsCancellationRequested)
            )
        {
            return e.InnerException is { } inner ? $"{e.Message} {inner.Message}" : e.Message;
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            lock (_gate)
                _connection = null;
            connection.Abort();
        }
    }

    private void Open(ClientConnection connection, List<ClientEffect> effects)
    {
        lock (_gate)
        {
            _connection = connection;
            _session.Opened(effects);
            Queue(effects);
        }
        Perform(effects);
    }

    private async Task<string> ReadAsync(
        ClientConnection connection,
        TimeSpan welcomeLimit,
        List<ClientEffect> effects,
        CancellationToken over
    )
    {
        var limit = connection.Within(welcomeLimit);
        try
        {
            while (true)
            {
                if (await connection.ReceiveAsync(limit?.Token ?? _stop).ConfigureAwait(false) is not { } frame)
                    return "The server closed the connection.";
                bool welcomed;
                lock (_gate)
                {
                    _session.Received(frame.Span, Now, effects);
                    Queue(effects);
                    welcomed = _session.IsUp;
                }
                if (welcomed && limit is not null)
                {
                    limit.Dispose();
                    limit = null;
                    _ = _tokens.KeepRenewedAsync(Ask(static s => s.ExpiresIn), _client.RenewAsync, over);
                }
                if (Perform(effects) is { } reason)
                    return reason;
            }
        }
        finally
        {
            limit?.Dispose();
        }
    }

    /// <summary>Under the gate: hands over the frames and sets the timers.</summary>
    private void Queue(List<ClientEffect> effects)
    {
        foreach (var effect in effects)
        {
            if (effect is ClientEffect.Send(var frame))
                _connection?.Enqueue(frame);
            else if (effect is ClientEffect.SetTimer(var after, var timer))
                _ = FireAsync(after, timer);
        }
    }

    /// <summary>Outside the gate: tells the user, in order. Returns why the connection is to be given up, if it is.</summary>
    private string? Perform(List<ClientEffect> effects)
    {
        string? giveUp = null;
        foreach (var effect in effects)
        {
            switch (effect)
            {
                case ClientEffect.Complete(var command, var answer):
                    command.TrySetResult(answer);
                    break;
                case ClientEffect.Deliver(var items):
                    _client.Raise(items);
                    break;
                case ClientEffect.Skip(var skipped):
                    _client.Raise(skipped);
                    break;
                case ClientEffect.Rewind(var rewound):
                    _client.Raise(rewound);
                    break;
                case ClientEffect.ProfilesChanged(var users):
                    _client.RaiseProfilesChanged(users);
                    break;
                case ClientEffect.Typing(var typing):
                    _client.Raise(typing);
                    break;
                case ClientEffect.Grow(var growth):
                    _client.Raise(growth);
                    break;
                case ClientEffect.People(var people):
                    _client.Raise(people);
                    break;
                case ClientEffect.ReadElsewhere(var position):
                    _client.Raise(position);
                    break;
                case ClientEffect.RoomsChanged:
                    _client.RaiseRoomsChanged();
                    break;
                case ClientEffect.EndRoom(var room):
                    _client.Raise(room);
                    break;
                case ClientEffect.DeliverEvent(var stream, var happened):
                    stream.Deliver(happened);
                    break;
                case ClientEffect.RewindEntity(var stream, var after):
                    stream.Rewind(after);
                    break;
                case ClientEffect.EndEntity(var stream, var code, var message):
                    stream.TrySetException(new CommandRefusedException(code, message));
                    break;
                case ClientEffect.Tell(var change):
                    _client.Raise(change);
                    if (change is ConnectionChange.Connected)
                        _welcomed.TrySetResult();
                    break;
                case ClientEffect.Reset(var command):
                    var target = command.Room.Length > 0 ? $" to room '{command.Room}'" : "";
                    command.TrySetException(
                        new ClientResetException(
                            $"The server no longer knows this client's session; whether '{command.Kind}' {command.Id}{target} took effect is unknown."
                        )
                    );
                    break;
                case ClientEffect.Disconnect(var reason):
                    giveUp = reason;
                    break;
                case ClientEffect.GiveUp(var code, var message):
                    Finish(new ClusterClientException(code, message));
                    _client.Raise(new ConnectionChange.Ended(code, message));
                    giveUp ??= message;
                    break;
            }
        }
        effects.Clear();
        return giveUp;
    }

    private async Task FireAsync(TimeSpan after, RetryTimer timer)
    {
        try
        {
            await Task.Delay(after, _options.Time, _stop).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return;
        }
        lock (_gate)
        {
            _session.Due(timer, _callerEffects);
            Queue(_callerEffects);
            _callerEffects.Clear(); // A timer only sends.
        }
    }

    private void Tick(ClientConnection connection)
    {
        lock (_gate)
        {
            if (_connection != connection || !connection.IsReading)
                return; // While a handler runs, answers lie unread.
            _session.Tick(_callerEffects);
            Queue(_callerEffects);
            foreach (var effect in _callerEffects)
                if (effect is ClientEffect.Disconnect(var reason))
                    connection.GiveUp(reason);
            _callerEffects.Clear();
        }
    }

    private void Ping(ClientConnection connection)
    {
        lock (_gate)
        {
            if (_connection != connection)
                return;
            _session.Ping(_callerEffects);
            Queue(_callerEffects);
            _callerEffects.Clear();
        }
    }

    private void Finish(ClusterClientException why)
    {
        IReadOnlyList<PendingCommand> left;
        IReadOnlyList<FollowedEntity> streams;
        lock (_gate)
        {
            _ended ??= why;
            left = _session.End();
            streams = _session.Entities.Clear();
        }
        foreach (var stream in streams)
            stream.TrySetException(new ClusterClientException(why.Code, why.Message, why.InnerException));
        foreach (var command in left)
            command.TrySetException(new ClusterClientException(why.Code, why.Message, why.InnerException));
        if (_welcomed.TrySetException(why))
            _ = _welcomed.Task.Exception; // Observed, should nobody be waiting.
    }
}
