using System.Collections.Concurrent;

namespace ActorCluster.Gateway;

/// <summary>An HTTP response that streams a room, or a connection to the hub.</summary>
/// <param name="Credentials">Whose it is.</param>
/// <param name="Subscriber">Has its subscriptions.</param>
/// <param name="SignOut">Ends it so that the client does not reconnect; null if there is no such way.</param>
internal sealed record OpenStream(Credentials Credentials, Subscriber Subscriber, Action? SignOut = null);

/// <summary>The connections that are no WebSockets, so that they end and are rechecked for the same reasons. Thread-safe.</summary>
internal sealed class OpenStreams
{
    private readonly ConcurrentDictionary<CancellationTokenSource, OpenStream> _open = new();

    /// <summary>Runs a stream, which must end when its token is cancelled.</summary>
    public async Task RunAsync(OpenStream stream, Func<CancellationToken, Task> serve, CancellationToken aborted)
    {
        var ending = new CancellationTokenSource(); // Not disposed: it has no timer, and may be cancelled while the stream ends.
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ending.Token, aborted);
        _open[ending] = stream;
        try
        {
            await serve(either.Token).ConfigureAwait(false);
        }
        finally
        {
            _open.TryRemove(ending, out _);
        }
    }

    public IEnumerable<Subscriber> SubscribersOf(string user) =>
        _open.Select(stream => stream.Value.Subscriber).Where(subscriber => subscriber.User == user);

    /// <summary>Returns how many were ended.</summary>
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
