using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Manages a connection's identity: the welcome frame, the session token, and the renewal and expiry of the
/// credentials.
/// </summary>
internal sealed class SessionSignIn(GatewaySession session, Credentials credentials)
{
    private volatile Credentials _credentials = credentials;
    private volatile bool _isWelcomed;
    private TimeSpan _tokenIssuedAt;
    private FailoverAdvice? _failover;

    public Credentials Credentials => _credentials;

    public ClientId Client { get; private set; }

    /// <inheritdoc cref="ChatRooms.JoinCommand.Device" />
    public ulong Device => (ulong)Client.Value;

    /// <summary>True once the welcome frame is queued. No notification may be sent before that.</summary>
    public bool IsWelcomed => _isWelcomed;

    private ClusterGateway Gateway => session.Gateway;

    /// <summary>
    /// Replies to a hello. Returns false if its session token is rejected, which closes the connection.
    /// </summary>
    public bool TryWelcome(ClientFrame.Hello hello)
    {
        var now = Gateway.UtcNow;
        var reason = "";
        (var token, session.Names.Pinned) = PinnedNames.Split(hello.Token ?? "");
        if (
            (hello.Token is null ? NewClientId() : Gateway.Tokens.Check(token, session.User, now, out reason))
            is not { } client
        )
        {
            session.Writer.Finish(ServerFrames.Bye("BadToken", reason));
            return false;
        }

        Client = client;
        Gateway.RegisterClient(client, session);
        _tokenIssuedAt = session.Now;
        _failover = new FailoverAdvice(session);

        // A guest is not told the expiry, because a guest link cannot be renewed.
        var expiresIn = Credentials.Guest is null ? Credentials.ExpiresAt - now : null;
        var welcome = ServerFrames.Welcome(
            client.ToString(),
            NewToken(),
            resumed: hello.Token is not null,
            Gateway.NodeName,
            session.User,
            _failover.SpreadMs,
            _failover.Hosts,
            expiresIn,
            Gateway.Files?.BytesMax,
            Gateway.Host.Inbox
        );
        lock (session.Lock)
        {
            _isWelcomed = true;
            session.Writer.Send(welcome);
        }

        return true;
    }

    /// <summary>
    /// Replaces the credentials, checks the subscriptions against the new ones, and returns the encoded reply.
    /// </summary>
    public async Task<byte[]> RenewAsync(ClientFrame.Command command)
    {
        Credentials? renewed;
        try
        {
            renewed = await Gateway
                .AccessTokens.RenewAsync(session.Request, command.Fields.AccessToken)
                .WaitAsync(session.Closed)
                .ConfigureAwait(false);
        }
        catch (Exception cause) when (!session.Closed.IsCancellationRequested)
        {
            // Log only the exception's type, because its message might quote the token.
            session.Log.RenewalFailed(session.User, cause.GetType().Name);
            return ServerFrames.Error(
                command.Id,
                "Unavailable",
                "The token could not be checked; try again.",
                retry: true,
                afterMs: 1_000
            );
        }

        if (renewed?.User is null || renewed.ExpiresAt <= Gateway.UtcNow)
        {
            const string Message = "The access token was not accepted: it has expired, or is not for this server.";
            return ServerFrames.Error(command.Id, "NoUser", Message, retry: false);
        }

        if (renewed.User != session.User)
            return ServerFrames.Error(
                command.Id,
                "OtherUser",
                $"The access token does not belong to {session.User}.",
                retry: false
            );
        if (await ApplyCredentialsAsync(renewed).ConfigureAwait(false) is { } failure)
            return ServerFrames.Error(command.Id, failure);
        await Gateway.StoreSignInAsync(renewed).ConfigureAwait(false);
        return ServerFrames.Ok(command.Id, json => ServerFrames.WriteExpiry(json, renewed.ExpiresAt - Gateway.UtcNow));
    }

    /// <summary>
    /// Closes the connection if its credentials have expired. Also refreshes two values that the welcome frame gave the
    /// client: the session token, and the <see cref="FailoverAdvice"/>.
    /// </summary>
    public void Tick(TimeSpan now, int spreadMs)
    {
        if (Credentials.ExpiresAt is { } expiry && expiry <= Gateway.UtcNow)
        {
            if (Credentials.Guest is null)
                session.Disconnect("Expired", "The sign-in has expired; connect again with new credentials.");
            else
                session.SignOut("Expired", "This guest link has expired. Ask a host for a new one.");
        }

        if (!IsWelcomed)
            return;
        if (now - _tokenIssuedAt >= GatewayLimits.TokenRefreshInterval)
        {
            _tokenIssuedAt = now;
            SendToken();
        }

        _failover?.Refresh(spreadMs);
    }

    /// <summary>The lock keeps a token with fewer pinned names from overtaking a newer one.</summary>
    public void SendToken()
    {
        lock (session.Lock)
            session.Writer.Send(ServerFrames.Token(NewToken()));
    }

    /// <summary>Sends a frame that changes nothing.</summary>
    public void RepeatAdvice()
    {
        if (_failover is not null)
            session.Writer.Send(ServerFrames.Spread(_failover.SpreadMs, []));
    }

    private static ClientId NewClientId()
    {
        Span<byte> bits = stackalloc byte[16];
        RandomNumberGenerator.Fill(bits);
        return new ClientId(BinaryPrimitives.ReadUInt128BigEndian(bits));
    }

    private string NewToken() =>
        session.Names.Pinned.Behind(Gateway.Tokens.Issue(session.User, Client, Gateway.UtcNow));

    /// <summary>
    /// Switches to renewed credentials. Returns a rejection if the policy fails, which leaves the previous credentials
    /// in place; otherwise null.
    /// </summary>
    private async Task<Rejection?> ApplyCredentialsAsync(Credentials renewed)
    {
        var previous = _credentials;

        // Switch before the policy check. The new token may belong to another sign-in session (sid claim), and a
        // sign-out of that session during the check must find this connection.
        _credentials = renewed;
        try
        {
            await session.Subscriber.RenewAsync(renewed.ToCaller()).ConfigureAwait(false);
            if (session.EntityStreams is { } entities)
                await entities.RecheckAsync().ConfigureAwait(false);
            return null;
        }
        catch (CallFailedException failure)
        {
            _credentials = previous;
            return Failures.ToRejection(failure);
        }
    }
}
