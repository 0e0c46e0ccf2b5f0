using System.Collections.Concurrent;

namespace ActorCluster.Gateway;

/// <summary>An HTTP response that streams a room, or a connection to the hub.</summary>
/// <param name="Credentials">The credentials of the stream's user.</param>
/// <param name="Subscriber">The owner of the stream's subscriptions.</param>
/// <param name="SignOut">
/// Ends the stream so that the client does not reconnect; null if the transport cannot do that.
/// </param>
internal sealed record OpenStream(Credentials Credentials, Subscriber Subscriber, Action? SignOut = null);

/// <summary>
/// Tracks the server-sent event streams and hub connections. The gateway uses it to treat them like WebSocket sessions:
/// it ends them on expiry, sign-out and shutdown, and asks the application's policy about their subscriptions again.
/// Thread-safe.
/// </summary>
internal sealed class OpenStreams
{
    private readonly ConcurrentDictionary<CancellationTokenSource, OpenStream> _open = new();

    public IEnumerable<Credentials> Credentials => _open.Select(stream => stream.Value.Credentials);

    /// <summary>Runs a stream, which must end when its token is cancelled.</summary>
    public async Task RunAsync(OpenStream stream, Func<CancellationToken, Task> serve, CancellationToken aborted)
    {
        // This source is not disposed, because it has no timer and may be cancelled while the stream ends.
        var ending = new CancellationTokenSource();
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(ending.Token, aborted);
        _open[ending] = stream;
        try
        {
            await serve(linked.Token).ConfigureAwait(false);
        }
        finally
        {
            _open.TryRemove(ending, out _);
        }
    }

    public IEnumerable<Subscriber> Subscribers => _open.Select(stream => stream.Value.Subscriber);

    public IEnumerable<Subscriber> SubscribersOf(string user) =>
        Subscribers.Where(subscriber => subscriber.User == user);

    /// <summary>
    /// Ends the streams whose credentials match, and returns their number. A sign-out also removes the user from the
    /// conferences of a hub connection, and stops that client from reconnecting.
    /// </summary>
    public int End(Func<Credentials, bool> matches, bool isSignOut = false)
    {
        var found = _open.Where(stream => matches(stream.Value.Credentials)).ToList();
        foreach (var (ending, stream) in found)
        {
            if (isSignOut)
                stream.Subscriber.SignOut(stream.SignOut ?? (() => _ = ending.CancelAsync()));
            else
                _ = ending.CancelAsync();
        }
        return found.Count;
    }
}
