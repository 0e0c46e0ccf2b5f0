using System.Collections.Concurrent;

namespace ActorCluster.Gateway;

/// <summary>The HTTP responses that stream a room, so that they end for the same reasons as WebSockets. Thread-safe.</summary>
internal sealed class OpenStreams
{
    private readonly ConcurrentDictionary<CancellationTokenSource, Credentials> _open = new();

    /// <summary>Runs a stream, which must end when its token is cancelled.</summary>
    public async Task RunAsync(Credentials credentials, Func<CancellationToken, Task> stream, CancellationToken aborted)
    {
        var ending = new CancellationTokenSource(); // Not disposed: it has no timer, and may be cancelled while the stream ends.
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ending.Token, aborted);
        _open[ending] = credentials;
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
    public int End(Func<Credentials, bool> matches)
    {
        var found = _open.Where(stream => matches(stream.Value)).ToList();
        foreach (var (ending, _) in found) _ = ending.CancelAsync();
        return found.Count;
    }
}
