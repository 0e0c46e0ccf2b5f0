using System.Collections.Concurrent;
using System.Data.Common;
using ActorCluster.Sessions;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Closes the open connections of sessions that have ended. It polls the database, because no node is notified if an
/// operator ends a session with SQL.
/// </summary>
internal sealed class SessionWatch(SessionTable sessions, SessionCheck check, IClientSessions clients)
    : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<CancellationTokenSource, (string User, string Session)> _requests = new();

    /// <summary>
    /// Middleware that tracks a request while it runs, so that a long one, such as a WebSocket or the control centre's
    /// event stream, can be closed when its session ends.
    /// </summary>
    public async Task WatchAsync(HttpContext context, RequestDelegate next)
    {
        if (SessionCheck.GetSessionId(context.User) is not { } session)
        {
            await next(context);
            return;
        }

        var ended = new CancellationTokenSource();
        using var aborted = CancellationTokenSource.CreateLinkedTokenSource(ended.Token, context.RequestAborted);
        if (!context.WebSockets.IsWebSocketRequest)
            context.RequestAborted = aborted.Token; // The gateway closes WebSockets itself, with a reason.
        _requests[ended] = (context.User.Identity!.Name!, session);
        try
        {
            await next(context);
        }
        finally
        {
            _requests.TryRemove(ended, out _);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(PollInterval);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var requestsBySession = _requests.ToLookup(request => request.Value, request => request.Key);
            try
            {
                var validity = await sessions.ReadAsync(
                    requestsBySession.Select(sessionRequests => sessionRequests.Key.Session)
                );
                foreach (
                    var sessionRequests in requestsBySession.Where(sessionRequests =>
                        !validity.GetValueOrDefault(sessionRequests.Key.Session)
                    )
                )
                {
                    check.Remember(sessionRequests.Key.Session, false);
                    foreach (var request in sessionRequests)
                        await request.CancelAsync();
                    // This is not awaited, so that a node that is slow to confirm does not delay the other sessions.
                    _ = clients.DisconnectSessionAsync(
                        sessionRequests.Key.User,
                        sessionRequests.Key.Session,
                        stoppingToken
                    );
                }
            }
            catch (Exception cause) when (cause is DbException or IOException or TimeoutException)
            {
                // The node logs that the database is unavailable. No session can be ended until it is back.
            }
        }
    }
}
