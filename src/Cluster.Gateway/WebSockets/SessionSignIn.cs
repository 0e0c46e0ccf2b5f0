using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Who a connection belongs to: the welcome, the session token, and the renewal and expiry of its credentials.</summary>
internal sealed class SessionSignIn(GatewaySession session, Credentials credentials)
{
    private const int SpreadStepMs = 50;

    private volatile Credentials _credentials = credentials;
    private volatile bool _isWelcomed;
    private TimeSpan _tokenAt;
    private int _spreadMs;

    public Credentials Credentials => _credentials;

    public ClientId Client { get; private set; }

    /// <inheritdoc cref="Rooms.JoinCommand.Device" />
    public ulong Device => (ulong)Client.Value;

    /// <summary>No notification may come before the welcome.</summary>
    public bool IsWelcomed => _isWelcomed;

    private ClusterGateway Gateway => session.Gateway;

    /// <summary>Answers a hello. False if its token is rejected, which closes the connection.</summary>
    public bool TryWelcome(ClientFrame.Hello hello)
    {
        var now = Gateway.UtcNow;
        var reason = "";
        if (
            (hello.Token is null ? NewClient() : Gateway.Tokens.Check(hello.Token, session.User, now, out reason))
            is not { } client
        )
        {
            session.Writer.Finish(ServerFrames.Bye("BadToken", reason));
            return false;
        }

        Client = client;
        Gateway.Greeted(client, session);
        _tokenAt = session.Now;
        _spreadMs = Gateway.SpreadMs;
        var expiresIn = Credentials.Guest is null ? Credentials.ExpiresAt - now : null; // A guest has nothing to renew.
        var welcome = ServerFrames.Welcome(
            client.ToString(),
            Gateway.Tokens.Issue(session.User, client, now),
            resumed: hello.Token is not null,
            Gateway.NodeName,
            session.User,
            _spreadMs,
            Gateway.Hosts(session, withSelf: true),
            expiresIn
        );
        lock (session.Lock)
        {
            _isWelcomed = true;
            session.Writer.Send(welcome);
        }

        return true;
    }

    /// <summary>Replaces the credentials, checks the subscriptions against the new ones, and returns the answer.</summary>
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
            session.Log.RenewalFailed(session.User, cause.GetType().Name); // Its message might quote the token.
            return ServerFrames.Error(
                command.Id,
                "Unavailable",
                "The token could not be checked; ask again.",
                retry: true,
                afterMs: 1_000
            );
        }

        if (renewed?.User is null || renewed.ExpiresAt <= Gateway.UtcNow)
        {
            const string Why = "The access token was not accepted: it has expired, or is not for this server.";
            return ServerFrames.Error(command.Id, "NoUser", Why, retry: false);
        }

        if (renewed.User != session.User)
            return ServerFrames.Error(
                command.Id,
                "OtherUser",
                $"The access token is not of {session.User}.",
                retry: false
            );
        if (await TryTakeAsync(renewed).ConfigureAwait(false) is { } failure)
            return ServerFrames.Error(command.Id, failure);
        await Gateway.DisplayNames.NoteAsync(renewed).ConfigureAwait(false);
        return ServerFrames.Ok(command.Id, w => ServerFrames.WriteExpiry(w, renewed.ExpiresAt - Gateway.UtcNow));
    }

    /// <summary>Ends a connection whose credentials have expired, and keeps what the welcome has said up to date.</summary>
    public void Tick(TimeSpan now, int spreadMs)
    {
        if (Credentials.ExpiresAt is { } expiry && expiry <= Gateway.UtcNow)
        {
            if (Credentials.Guest is null)
                session.Dismiss("Expired", "The sign-in has expired; connect again with new credentials.");
            else
                session.SignOut("Expired", "This guest link has expired. Ask a host for a new one.");
        }

        if (!IsWelcomed)
            return;
        if (now - _tokenAt >= GatewayLimits.TokenEvery)
        {
            _tokenAt = now;
            session.Writer.Send(ServerFrames.Token(Gateway.Tokens.Issue(session.User, Client, Gateway.UtcNow)));
        }

        if (Math.Abs(spreadMs - _spreadMs) <= Math.Max(SpreadStepMs, _spreadMs / 2))
            return;
        _spreadMs = spreadMs;
        session.Writer.Send(ServerFrames.Spread(spreadMs));
    }

    private static ClientId NewClient()
    {
        Span<byte> bits = stackalloc byte[16];
        RandomNumberGenerator.Fill(bits);
        return new ClientId(BinaryPrimitives.ReadUInt128BigEndian(bits));
    }

    /// <summary>Null unless the policy fails, which leaves the former credentials in place.</summary>
    private async Task<Rejection?> TryTakeAsync(Credentials renewed)
    {
        var former = _credentials;
        _credentials = renewed; // First, so that a sign-out of their session finds this connection meanwhile.
        try
        {
            await session.Subscriber.RenewAsync(renewed.ToCaller()).ConfigureAwait(false);
            if (session.EntityStreams is { } entities)
                await entities.RecheckAsync().ConfigureAwait(false);
            return null;
        }
        catch (HostException failure)
        {
            _credentials = former;
            return Failures.Of(failure);
        }
    }
}
