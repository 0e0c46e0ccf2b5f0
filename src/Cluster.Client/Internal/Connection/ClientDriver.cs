using System.Net.WebSockets;

namespace ActorCluster.Client;

/// <summary>
/// Performs the I/O for a <see cref="ClientSession"/>, which is a pure state machine. The driver opens sockets, sends
/// and receives frames, runs timers, and carries out the <see cref="ClientEffect"/>s that the session returns.
/// </summary>
/// <remarks>
/// Each client has one receive loop, which also raises the events. The session is accessed only under <c>_gate</c>.
/// Frames are queued under that lock too, so that they are sent in the session's order. Application code runs outside
/// the lock.
/// </remarks>
internal sealed class ClientDriver : IAsyncDisposable
{
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(1);

    private readonly ClusterClientOptions _options;
    private readonly EventDispatcher _events;
    private readonly Func<string, CancellationToken, Task<TimeSpan?>> _renewToken;
    private readonly Lock _gate = new();
    private readonly ClientSession _session;
    private readonly AccessTokens _tokens;

    // The effects of calls from outside the receive loop: commands, subscriptions and timers. Guarded by _gate.
    private readonly List<ClientEffect> _callerEffects = [];
    private readonly CancellationTokenSource _stopping = new();

    // Completes at the server's first welcome frame, or fails if the client ends before that.
    private readonly TaskCompletionSource _welcomed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly long _started;
    private readonly CancellationToken _stop;
    private ClientConnection? _connection;

    // The error that ended the client; null while the client has not ended.
    private ClusterClientException? _endError;
    private Task? _running;
    private Task? _disposing;

    /// <param name="options">The client's validated options.</param>
    /// <param name="events">Raises the application's events.</param>
    /// <param name="renewToken">Sends the <c>renew</c> command and returns the sign-in's new lifetime.</param>
    public ClientDriver(
        ClusterClientOptions options,
        EventDispatcher events,
        Func<string, CancellationToken, Task<TimeSpan?>> renewToken
    )
    {
        _options = options;
        _events = events;
        _renewToken = renewToken;
        _session = new ClientSession(options);
        _tokens = new AccessTokens(options.AccessToken, options.Time);
        _started = options.Time.GetTimestamp();
        _stop = _stopping.Token;
    }

    private TimeSpan Now => _options.Time.GetElapsedTime(_started);

    /// <summary>Reads a value from the session under the lock.</summary>
    public T ReadSession<T>(Func<ClientSession, T> read)
    {
        lock (_gate)
            return read(_session);
    }

    /// <summary>
    /// Starts the connection loop if it is not running, and waits for the server's first <c>welcome</c>.
    /// </summary>
    public Task ConnectAsync(CancellationToken cancel)
    {
        lock (_gate)
        {
            if (_endError is null)
                _running ??= Task.Run(RunAsync, CancellationToken.None);
            else
                _welcomed.TrySetException(_endError);
        }
        return _welcomed.Task.WaitAsync(cancel);
    }

    /// <summary>Passes a command to the session, which sends or queues it.</summary>
    /// <exception cref="ClusterClientException">The client has ended, or too many commands are queued.</exception>
    /// <exception cref="ArgumentException">The command exceeds the server's frame size limit.</exception>
    public void Submit(PendingCommand command)
    {
        lock (_gate)
        {
            ThrowIfNotSendable(command.Kind, command.Body);
            if (!_session.HasCapacity(_options.WaitingMax))
                throw new ClusterClientException(
                    ErrorCodes.TooManyWaiting,
                    $"{_options.WaitingMax} commands are already waiting for a connection; "
                        + "wait for replies first, or raise WaitingMax. Nothing was sent."
                );
            _session.Submit(command, _callerEffects);
            QueueFramesAndTimers(_callerEffects);
            _callerEffects.Clear(); // A submission produces only Send effects.
        }
    }

    /// <summary>Subscribes to an entity's events.</summary>
    /// <inheritdoc cref="ThrowIfNotSendable" path="/exception" />
    public void Subscribe(EntitySubscription stream)
    {
        lock (_gate)
        {
            ThrowIfNotSendable(CommandKind.Follow, stream.Body());
            _session.Entities.Subscribe(stream, _callerEffects);
            QueueFramesAndTimers(_callerEffects);
            _callerEffects.Clear();
        }
    }

    public void Unsubscribe(EntitySubscription stream)
    {
        lock (_gate)
        {
            _session.Entities.Unsubscribe(stream, _callerEffects);
            QueueFramesAndTimers(_callerEffects);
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
    /// <exception cref="ArgumentException">The command exceeds the server's frame size limit.</exception>
    private void ThrowIfNotSendable(CommandKind kind, byte[] body)
    {
        if (_endError is not null)
            throw new ClusterClientException(_endError.Code, _endError.Message, _endError.InnerException);
        if (body.Length + ClientFrames.HeaderBytesMax > _session.FrameBytesMax)
            throw new ArgumentException(
                $"The command '{kind}' is {body.Length} bytes long; "
                    + $"the server accepts frames of up to {_session.FrameBytesMax} bytes. Send less at a time."
            );
    }

    private async Task StopAsync()
    {
        ClientConnection? connection;
        lock (_gate)
            connection = _connection;
        if (connection is not null)
        {
            using var limit = new CancellationTokenSource(CloseTimeout, _options.Time);
            await connection.CloseAsync(limit.Token).ConfigureAwait(false);
        }
        await _stopping.CancelAsync().ConfigureAwait(false);
        connection?.Abort();
        // The wait is limited, because an event handler may never return, or may itself be the caller that disposes the
        // client.
        if (_running is { } running)
            await Task.WhenAny(running, Task.Delay(CloseTimeout, _options.Time, CancellationToken.None))
                .ConfigureAwait(false);
        Finish(
            new ClusterClientException(
                ErrorCodes.Disposed,
                "The client was disposed. A command that had no reply yet may have taken effect."
            )
        );
    }

    /// <summary>Connects to one host after another until the client is disposed or ends.</summary>
    private async Task RunAsync()
    {
        var effects = new List<ClientEffect>();
        try
        {
            while (!_stop.IsCancellationRequested && _endError is null)
            {
                var reason = await RunConnectionAsync(effects).ConfigureAwait(false);
                lock (_gate)
                    _session.OnLost(reason, Now, effects);
                ApplyEffects(effects);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The client was disposed between two connection attempts.
        }
        catch (Exception e)
        {
            var failed = new ClusterClientException(
                ErrorCodes.HandlerFailed,
                $"A handler of the client's events failed, which ended the client: {e.Message}",
                e
            );
            Finish(failed);
            // The session has already removed the commands of the remaining effects, so Finish did not complete them.
            foreach (var effect in effects)
            {
                if (effect is ClientEffect.Complete completion)
                    completion.Command.TrySetResult(completion.Reply);
                else if (effect is ClientEffect.Reset reset)
                    reset.Command.TrySetException(failed);
            }
            try
            {
                _events.RaiseConnectionChanged(new ConnectionChange.Ended(failed.Code, failed.Message));
            }
            catch (Exception handlerError) when (handlerError is not OutOfMemoryException)
            {
                // The ConnectionChanged handler may be the handler that failed.
            }
        }
    }

    /// <summary>
    /// Makes one connection attempt and runs the connection until it ends. Returns the reason why it failed or ended.
    /// </summary>
    private async Task<string> RunConnectionAsync(List<ClientEffect> effects)
    {
        HostAttempt attempt;
        lock (_gate)
            attempt = _session.NextHost();
        var pause = attempt.Pause + attempt.RandomPause * Random.Shared.NextDouble();
        if (pause > TimeSpan.Zero)
            await Task.Delay(pause, _options.Time, _stop).ConfigureAwait(false);

        var token = await _tokens.GetForAttemptAsync(attempt.Limit, _stop).ConfigureAwait(false);
        if (token.Failure is { } failure && token.Value.Length == 0)
            return failure;
        lock (_gate)
            _session.UsesEarlierToken = token.Failure is not null;

        using var connection = new ClientConnection(_options, _stop);
        using var connectionEnded = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        try
        {
            await connection.ConnectAsync(attempt.Host, token.Value, attempt.Limit).ConfigureAwait(false);
            Open(connection, effects);
            using var tickTimer = _options.Time.CreateTimer(_ => Tick(connection), null, TickInterval, TickInterval);
            using var silence = _options.WatchesSilence
                ? new SilenceWatch(connection, _options, () => Ping(connection))
                : null;
            return await ReadAsync(connection, attempt.Limit, effects, connectionEnded.Token).ConfigureAwait(false);
        }
        catch (WebSocketException) when (connection.SignInRejection is { } status)
        {
            lock (_gate)
                return _session.OnSignInRejected((int)status, hasCallback: _options.AccessToken is not null);
        }
        catch (Exception) when (connection.AbortReason is not null)
        {
            return connection.AbortReason;
        }
        catch (OperationCanceledException) when (!_stop.IsCancellationRequested)
        {
            return $"{attempt.Host} did not answer within {attempt.Limit}; "
                + $"ConnectTimeout is {_options.ConnectTimeout}, doubled with each round.";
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
            await connectionEnded.CancelAsync().ConfigureAwait(false);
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
            _session.OnOpened(effects);
            QueueFramesAndTimers(effects);
        }
        ApplyEffects(effects);
    }

    /// <summary>Receives and handles frames until the connection must end, and returns the reason.</summary>
    private async Task<string> ReadAsync(
        ClientConnection connection,
        TimeSpan welcomeTimeout,
        List<ClientEffect> effects,
        CancellationToken connectionEnded
    )
    {
        var limit = connection.CreateTimeoutSource(welcomeTimeout);
        try
        {
            while (true)
            {
                if (await connection.ReceiveAsync(limit?.Token ?? _stop).ConfigureAwait(false) is not { } frame)
                    return "The server closed the connection.";
                bool welcomed;
                lock (_gate)
                {
                    _session.OnReceived(frame.Span, Now, effects);
                    QueueFramesAndTimers(effects);
                    welcomed = _session.IsUp;
                }
                if (welcomed && limit is not null)
                {
                    limit.Dispose();
                    limit = null;
                    _ = _tokens.KeepRenewedAsync(ReadSession(static s => s.ExpiresIn), _renewToken, connectionEnded);
                }
                if (ApplyEffects(effects) is { } reason)
                    return reason;
            }
        }
        finally
        {
            limit?.Dispose();
        }
    }

    /// <summary>Queues the frames and starts the timers among the effects. The caller must hold <c>_gate</c>.</summary>
    private void QueueFramesAndTimers(List<ClientEffect> effects)
    {
        foreach (var effect in effects)
        {
            if (effect is ClientEffect.Send(var frame))
                _connection?.Enqueue(frame);
            else if (effect is ClientEffect.SetTimer(var after, var timer))
                _ = RunTimerAsync(after, timer);
        }
    }

    /// <summary>
    /// Completes commands and raises events, in order, and clears the list. The caller must not hold <c>_gate</c>.
    /// </summary>
    /// <returns>The reason to close the connection, or null to keep it open.</returns>
    private string? ApplyEffects(List<ClientEffect> effects)
    {
        string? disconnectReason = null;
        foreach (var effect in effects)
        {
            switch (effect)
            {
                case ClientEffect.Complete(var command, var reply):
                    command.TrySetResult(reply);
                    break;
                case ClientEffect.ReportConnectionChange(var change):
                    _events.RaiseConnectionChanged(change);
                    if (change is ConnectionChange.Connected)
                        _welcomed.TrySetResult();
                    break;
                case ClientEffect.Reset(var command):
                    var target = command.Room.Length > 0 ? $" to room '{command.Room}'" : "";
                    command.TrySetException(
                        new ClientResetException(
                            "The server no longer knows this client's session; "
                                + $"whether '{command.Kind}' {command.Id}{target} took effect is unknown."
                        )
                    );
                    break;
                case ClientEffect.Disconnect(var reason):
                    disconnectReason = reason;
                    break;
                case ClientEffect.GiveUp(var code, var message):
                    Finish(new ClusterClientException(code, message));
                    _events.RaiseConnectionChanged(new ConnectionChange.Ended(code, message));
                    disconnectReason ??= message;
                    break;
                default:
                    _events.Dispatch(effect);
                    break;
            }
        }
        effects.Clear();
        return disconnectReason;
    }

    private async Task RunTimerAsync(TimeSpan after, RetryTimer timer)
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
            _session.OnTimer(timer, _callerEffects);
            QueueFramesAndTimers(_callerEffects);
            _callerEffects.Clear(); // A timer produces only Send effects.
        }
    }

    /// <summary>
    /// Runs every second, and aborts the connection if the session finds that the node has stopped replying.
    /// </summary>
    private void Tick(ClientConnection connection)
    {
        lock (_gate)
        {
            if (_connection != connection || !connection.IsReading)
                return; // While an event handler runs, replies stay unread, so the node only seems to be silent.
            _session.Tick(_callerEffects);
            QueueFramesAndTimers(_callerEffects);
            foreach (var effect in _callerEffects)
                if (effect is ClientEffect.Disconnect(var reason))
                    connection.AbortWithReason(reason);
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
            QueueFramesAndTimers(_callerEffects);
            _callerEffects.Clear();
        }
    }

    /// <summary>Ends the client, and fails all pending commands and entity subscriptions with the error.</summary>
    private void Finish(ClusterClientException error)
    {
        IReadOnlyList<PendingCommand> unfinished;
        IReadOnlyList<EntitySubscription> streams;
        lock (_gate)
        {
            _endError ??= error;
            unfinished = _session.End();
            streams = _session.Entities.Clear();
        }
        foreach (var stream in streams)
            stream.TrySetException(new ClusterClientException(error.Code, error.Message, error.InnerException));
        foreach (var command in unfinished)
            command.TrySetException(new ClusterClientException(error.Code, error.Message, error.InnerException));
        if (_welcomed.TrySetException(error))
            _ = _welcomed.Task.Exception; // Marks the exception as observed, in case no caller awaits the task.
    }
}
