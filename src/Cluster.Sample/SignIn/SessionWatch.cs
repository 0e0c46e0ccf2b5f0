using System.Collections.Concurrent;
using System.Data.Common;
using ActorCluster.Sessions;

namespace ActorCluster.Sample.SignIn;

/// <summary>Ends open connections whose session has ended. It asks the database, since an operator's SQL tells no node.</summary>
internal sealed class SessionWatch(SessionTable sessions, SessionCheck check, IClientSessions clients)
    : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<CancellationTokenSource, (string User, string Session)> _requests = new();

    /// <summary>Watches a request for as long as it lasts: a WebSocket, or the control centre's stream.</summary>
    public async Task WatchAsync(HttpContext context, RequestDelegate next)
    {
        if (SessionCheck.SessionOf(context.User) is not { } session)
        {
            await next(context);
            return;
        }

        var ended = new CancellationTokenSource();
        using var aborted = CancellationTokenSource.CreateLinkedTokenSource(ended.Token, context.RequestAborted);
        if (!context.WebSockets.IsWebSocketRequest)
            context.RequestAborted = aborted.Token; // The gateway closes its own, with a reason.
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
        using var clock = new PeriodicTimer(LookEvery);
        while (await clock.WaitForNextTickAsync(stoppingToken))
        {
            var open = _requests.ToLookup(request => request.Value, request => request.Key);
            try
            {
                var found = await sessions.ReadAsync(open.Select(same => same.Key.Session));
                foreach (var same in open.Where(same => !found.GetValueOrDefault(same.Key.Session)))
                {
                    check.Remember(same.Key.Session, lasts: false);
                    foreach (var request in same)
                        await request.CancelAsync();
                    // A member that is slow to confirm holds up no other session.
                    _ = clients.DisconnectSessionAsync(same.Key.User, same.Key.Session, stoppingToken);
                }
            }
            catch (Exception cause) when (cause is DbException or IOException or TimeoutException)
            {
                // The node reports that the database is unavailable, and nothing can be written meanwhile.
            }
        }
    }
}
