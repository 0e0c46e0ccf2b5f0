using System.Collections.Concurrent;

namespace ActorCluster.Gateway;

/// <summary>The HTTP responses that stream a room, and the connections to the hub, so that they end for the same reasons as WebSockets. Thread-safe.</summary>
internal sealed class OpenStreams
{
    private readonly ConcurrentDictionary<CancellationTokenSource, (Credentials Credentials, Action? SignOut)> _open = new();

    /// <summary>Runs a stream, which must end when its token is cancelled.</summary>
    public async Task RunAsync(Credentials credentials, Func<CancellationToken, Task> stream, CancellationToken aborted, Action? signOut = null)
    {
        var ending = new CancellationTokenSource(); // Not disposed: it has no timer, and may be cancelled while the stream ends.
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ending.Token, aborted);
        _open[ending] = (credentials, signOut);
        try
        {
            await stream(either.Token).ConfigureAwait(false);
        }
        finally
        {
            _open.TryRemove(ending, out _);
        }
    }

    /// <summary>Returns how many were ended.</summary>
    public int End(Func<Credentials, bool> matches, bool isSignOut = false)
    {
        var found = _open.Where(stream => matches(stream.Value.Credentials)).ToList();
        foreach (var (ending, stream) in found)
        {
            if (isSignOut && stream.SignOut is { } signOut) signOut();
            else _ = ending.CancelAsync();
        }
        return found.Count;
    }
}
